import * as v from 'valibot';

const ofNode = v.object({ node: v.string() });
const ofVersion = v.object({ version: v.string() });
const ofNodeAndVersion = v.object({ ...ofNode.entries, ...ofVersion.entries });

export const upgradeJobs = {
  /** Takes the nodes of the local cluster `name` to another etcd, one at a time. */
  rollEtcd: {
    about: v.object({ name: v.string(), ...ofVersion.entries }),
    steps: {
      starting: ofNode,
      backingUp: v.object({}),
      backedUp: v.object({ file: v.string() }),
      enablingDowngrade: ofVersion,
      convertingData: ofVersion,
      handingOver: ofNode,
      restarting: ofNodeAndVersion,
      catchingUp: ofNode,
      goingBack: ofNodeAndVersion,
      cancellingDowngrade: v.object({}),
    },
    result: v.object({}),
  },
} as const;
