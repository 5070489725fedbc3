import { withEngine } from '../../src-main/control/client';
import type { Run } from '../frame/action';
import { FINE } from '../frame/exit';
import { texts } from '../texts/index';
import {
  chooseCluster,
  clusterOfShell,
  type ClusterOptions,
  namesOf,
  refuseLastCopies,
  severalMeant,
} from './choose-cluster';
import { clustersOf, current } from './live';

const words = texts.clusters.down;

interface Options extends ClusterOptions {
  readonly delete?: boolean;
  readonly force?: boolean;
}

export const down: Run<Options> = ({ options, output, signal }) =>
  withEngine(async (engine) => {
    const { clusters } = await current(clustersOf(engine), signal);
    const cluster = chooseCluster(clusters, options.name);
    const { id, name } = cluster;
    output.progress(words.stopping(name));
    if (options.delete) {
      // In a shell that is set up for a stopped cluster, the user may well mean that one.
      const ofShell = clusterOfShell(clusters, process.env) ?? cluster;
      if (options.name === undefined && ofShell !== cluster) throw severalMeant([ofShell, cluster]);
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
