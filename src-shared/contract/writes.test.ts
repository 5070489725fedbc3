import { expect, it } from 'vitest';
import { procedures } from './procedures.fixture';

/**
 * The procedures that were checked, and write to no remote cluster. A new procedure belongs here, or is declared with `writing`.
 * Streams and the rows of lists only read. The areas of `LOCAL` work on local clusters alone, which have no guard.
 */
const HARMLESS: Readonly<Record<string, string>> = {
  access: 'refresh',
  app: 'audienceUrl checkForUpdates hello pickFile present',
  backups: 'check dismissMissed download forget remove runSchedule save schedule',
  changes: 'check forget values',
  connectionFiles: 'export import preview',
  connections: 'keepPem remove save',
  doctor: 'check',
  etcdctl: 'environment keyAs line',
  guards: 'lock unlock',
  history: 'transaction versions',
  jobs: 'cancel dismiss dismissEnded',
  keys: 'countPrefix fitsUndo get getAtMember isAt readSubtree reload',
  'keys.contents': 'countLeased peekLeased samples store valuePreviews',
  'keys.search': 'bookmarks.add bookmarks.remove fuzzy start stop',
  'keys.tree': 'collapseAll expandAll reveal toggle',
  leases: 'countKeys countMarked find look mark',
  logs: 'lines',
  members: 'cancelHeld refresh startFlags tryAddresses',
  patterns: 'find timeLeft',
  routes: 'sshHosts trustHostKey',
  settings: 'preferences.set update',
  snippets: 'connect export',
  snapshots: 'clone close open',
  storage: 'compareHashes current gains revisions',
  sources: 'count download export findSecret inspect recognise upload',
  // A terminal has a guard of its own: see `guardedShell`.
  terminal: 'close open read resize restart write',
  timeline: 'find lines.find picture recordings.import recordings.remove recordings.save story',
  toolchain: 'admit download installPackage remove rescan',
  txn: 'fromText toText',
  usage: 'folder scan scanIfSmall',
  values: 'check decode decodeSent encode obstacle schemas.add schemas.compile schemas.remove whole',
  watch: `clear dismissFile event holdsSecrets pause removeAlert retry setAlert start startFile stop stopFile
    previews undoEdits`,
  workload: 'dismiss',
};

/** These belong to a write that was admitted, or end one. They do nothing without it, and must work after the lock has closed. */
const CONTINUING: Readonly<Record<string, string>> = {
  leases: 'stopKeepAlive',
  patterns: 'stop add act restore fence',
  workload: 'stop',
};

const LOCAL = /^(local|drills|clients|clusterFiles|checkpoints)\./;

const listed = [HARMLESS, CONTINUING].flatMap((table) =>
  Object.entries(table).flatMap(([area, names]) => names.split(/\s+/).map((name) => `${area}.${name}`)),
);

it('every procedure either declares what it writes, or is known to need no guard', () => {
  const others = procedures.filter(
    ({ name, isWriting, isStream }) =>
      !isWriting && !isStream && !LOCAL.test(name) && !name.endsWith('.rows'),
  );
  expect(others.map(({ name }) => name).sort()).toEqual(listed.sort());
});
