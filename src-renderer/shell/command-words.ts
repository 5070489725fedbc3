import { t } from '../i18n/text';

/** The commands that each list of `shell.palette.words` finds, by their IDs. `*` stands for any node. */
const COMMANDS = {
  backup: ['backups.backUp'],
  schedule: ['backups.schedule'],
  restore: ['local.restore', 'snapshots.open'],
  recover: ['local.recover'],
  upgrade: ['local.etcd', 'settings.updates'],
  partition: ['local.split', 'local.links', 'local.heal', 'node.*.cutOff'],
  slow: ['local.links', 'node.*.flap'],
  failover: ['local.killLeader', 'node.*.kill'],
  transfer: ['node.*.lead'],
  grow: ['local.addNode', 'membership.add'],
  create: ['local.new'],
  connect: ['connection.new'],
  remove: ['local.remove', 'connection.remove', 'keys.remove'],
  tuning: ['local.tuning'],
  credentials: ['snippets.connect', 'local.signIn', 'area.access'],
  space: ['storage.show', 'storage.compact', 'storage.defragment', 'usage.scan'],
  defragment: ['storage.defragment'],
  compact: ['storage.compact'],
  doctor: ['doctor.check', 'storage.hashes'],
  metrics: ['metrics.show'],
  load: ['workload.open'],
  present: ['members.present'],
  put: ['keys.new'],
  watch: ['area.watch', 'watch.new'],
  patterns: ['area.patterns'],
  lease: ['area.leases', 'leases.grant'],
  terminal: ['dock.terminal'],
  theme: ['theme.toggle'],
  settings: ['area.settings'],
} as const satisfies Record<string, readonly string[]>;

const hasList = (name: string): name is keyof typeof COMMANDS => name in COMMANDS;

/** Other words that people use for a command; none for most. */
export function wordsFor(id: string): readonly string[] {
  const general = id.replace(/^node\..*\./, 'node.*.');
  return Object.keys(COMMANDS)
    .filter(hasList)
    .filter((name) => COMMANDS[name].some((each) => each === general))
    .map((name) => t(`shell.palette.words.${name}`));
}
