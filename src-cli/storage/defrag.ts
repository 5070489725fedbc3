import { defragmentOrder, gainOf, mayForce } from '@shared/etcd/space';
import { defragmentNotes, gainText } from '../../src-renderer/areas/storage/words';
import { failureText } from '../../src-renderer/i18n/failure-text';
import { formatBytes } from '../../src-renderer/words/format';
import { errorOf } from '../clusters/follow-job';
import type { Run } from '../frame/action';
import { texts } from '../texts/index';
import { maintain, type MaintenanceOptions } from './maintenance';

const words = texts.storage;

/** `quorate defrag`. */
export const defrag: Run<MaintenanceOptions & { readonly force?: boolean }> = (invocation) =>
  maintain(invocation, async (engine, connection, { name }) => {
    const { force = false } = invocation.options;
    const state = await engine.storage.current({ connection }, { signal: invocation.signal });
    const { clusterId, hindrance, unreached } = state;
    if (hindrance && !(force && mayForce(state)))
      throw errorOf({ kind: 'failure', failure: hindrance }, mayForce(state) ? words.mayForce : '');
    const order = defragmentOrder(state.members);
    const members = order.map(({ name, endpoint, isLeader, size, inUse }) => ({
      name,
      endpoint,
      isLeader,
      size,
      inUse,
    }));
    return {
      data: { members, unreached, gainBytes: gainOf(order) },
      lines: [
        ...members.map((each) =>
          words.member(each.name, formatBytes(each.size), formatBytes(each.inUse), each.isLeader),
        ),
        gainText(order),
        ...defragmentNotes(state),
        ...(hindrance ? [failureText(hindrance).what] : []),
      ],
      work: {
        question: words.askToDefragment(name),
        start: (confirmed) => engine.storage.defragment({ connection, clusterId, force }, confirmed),
      },
    };
  });
