import { withEngine } from '../../src-main/control/client';
import type { Run } from '../frame/action';
import { CommandError, FINE } from '../frame/exit';
import { texts } from '../texts/index';
import {
  chooseCluster,
  type ClusterOptions,
  namesOf,
  otherEndpoints,
  refuseLastCopies,
} from './choose-cluster';
import { clustersOf, current } from './live';
import { projectHere } from './project';

const { down: words, file } = texts.clusters;

interface Options extends ClusterOptions {
  readonly delete?: boolean;
  readonly force?: boolean;
}

export const down: Run<Options> = ({ options, output, signal }) =>
  withEngine(async (engine) => {
    const { clusters } = await current(clustersOf(engine), signal);
    const project = await projectHere(engine);
    const cluster = chooseCluster(clusters, options.name, process.env, project);
    const { id, name } = cluster;
    // The shell's cluster may be one that was just deleted.
    if (options.delete && options.name === undefined && otherEndpoints(clusters, process.env))
      throw new CommandError('SEVERAL_CLUSTERS', words.notTheShells(name), words.nameIt(name));
    if (options.name === undefined && project && project.cluster !== name) {
      if (options.delete)
        throw new CommandError('SEVERAL_CLUSTERS', file.notTheFiles(name), words.nameIt(name));
      output.note(file.theShells(name));
    }
    output.progress(words.stopping(name));
    if (options.delete) {
      const linked = await engine.local.linkedFolders({ cluster: id });
      await engine.local.remove({ cluster: id, typedName: name });
      for (const { target } of linked) output.note(words.linkKept(target));
    } else {
      if (!options.force) refuseLastCopies(cluster, namesOf(cluster.nodes));
      await engine.local.stop({ cluster: id });
    }
    const deleted = options.delete === true;
    await output.result({ name, deleted }, () => (deleted ? words.deleted(name) : words.stopped(name)));
    return FINE;
  });
