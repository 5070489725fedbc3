import type { FileAction } from '@shared/contract/base/reasons';
import type { Risk } from '../host/capabilities';
import { control } from './en-control';
import { drill } from './en-drill';
import { plural } from './en-story';

/** What the system may refuse, as it stands after "may not". */
const actions: Readonly<Record<FileAction, string>> = {
  open: 'open',
  read: 'read',
  write: 'write',
  create: 'create',
  delete: 'delete',
  'open-data-folder': 'open the data folder',
  'install-package': 'install a package by',
};

interface Locked {
  readonly host: string;
  readonly pid: number;
  readonly path: string;
  readonly address: string | null;
}

/** Clusters by their names, as the subject of a sentence. */
const clusters = (names: readonly string[]) =>
  `${plural('the cluster | the clusters', names.length)} ${new Intl.ListFormat('en-GB').format(names)}`;

/** The hosts' texts in English: each other language has the same names (`HostTexts`). */
export const en = {
  control,
  drill,

  menu: {
    file: '&File',
    newWindow: 'New Window',
    openDataFolder: 'Open Data Folder',
    view: '&View',
    reload: 'Reload',
    documentation: 'etcd Documentation',
    edit: 'Edit',
    undo: 'Undo',
    redo: 'Redo',
    cut: 'Cut',
    copy: 'Copy',
    paste: 'Paste',
    selectAll: 'Select All',
    close: 'Close Window',
    quit: 'Quit',
    devTools: 'Toggle Developer Tools',
    fullScreen: 'Toggle Full Screen',
    window: 'Window',
    minimize: 'Minimize',
    zoom: 'Zoom',
    front: 'Bring All to Front',
    help: 'Help',
    about: 'About Quorate',
    services: 'Services',
    hide: 'Hide Quorate',
    hideOthers: 'Hide Others',
    showAll: 'Show All',
  },

  noEndpoint:
    'etcdctl has no endpoint to ask: no node runs, the connection was deleted, or its endpoints are different clusters. If it waits, press Ctrl+C.',
  passwordKept:
    'Quorate left out the password: an address or its TLS is not this connection’s (as with --cluster), or a flag lacks its value. Sign in with --user.',
  terminalLocked:
    'Quorate did not run this command: the connection is locked, and the command may write. Choose “Unlock for 10 minutes” in the top bar, then run it again.',
  passwordNotPrinted: 'Quorate left out the password, because --debug would print it.',

  crashed: {
    message: 'This window has crashed.',
    detail: (reason: string, code: number) =>
      `Any unsaved edits in it are lost. Your clusters are not affected. (${reason}, code ${code})`,
    reload: 'Reload',
    close: 'Close Window',
  },
  hangs: {
    message: 'This window is not responding.',
    detail: 'Your clusters keep running. A reload loses unsaved edits.',
    reload: 'Reload',
    wait: 'Wait',
  },

  busy: {
    message: 'This window is busy.',
    detail: 'If you leave now, you lose any unsaved edits.',
    leave: 'Leave',
    wait: 'Wait',
  },

  unsaved: {
    message: 'This window has unsaved edits.',
    detail: 'If you leave, you lose them.',
    leave: 'Leave',
    stay: 'Stay',
  },

  quit: {
    message: 'Quit Quorate now?',
    risk: (risk: Risk): string => {
      switch (risk.kind) {
        case 'jobs':
          return `${plural('A job is | {n} jobs are', risk.count)} still changing keys or leases. Quitting leaves that work half done.`;
        case 'commands':
          return `${plural('A terminal is | {n} terminals are', risk.count)} still running a command. Quitting ends every command.`;
        case 'lastCopies':
          return (
            `Data files of ${clusters(risk.names)} were deleted, so the running etcd may have the last copy of some keys. ` +
            'To save them first, open a node’s terminal and type etcdctl snapshot save FILE.'
          );
      }
    },
    quit: 'Quit',
    stay: 'Cancel',
  },

  /** These texts are HTML. */
  notLoaded: {
    title: 'The window could not be loaded',
    text: (reasonHtml: string) =>
      `<code>${reasonHtml}</code></p><p><a href="/">Try again</a>. If that does not help, install Quorate again: its ` +
      'files seem to be incomplete. Your clusters are not affected.',
  },
  needsAddress: {
    title: 'This page needs its full address',
    text:
      'Quorate was started again, or this address lacks its token. Open the address that Quorate printed when it ' +
      'started: it ends in <code>/?token=...</code>. If you no longer see it, start Quorate again.',
  },
  tooManyCookies: {
    title: 'This browser sends too many cookies',
    text:
      'A browser shares cookies among all servers at one address, and another server has set too many. Delete the cookies of ' +
      'this address, or use a private window. Then open the address that Quorate printed when it started.',
  },
  opening: { title: 'Opening Quorate', text: 'One moment.' },

  /** Why the app could not start, and what to do. */
  start: {
    failed: (reason: string) => `Quorate could not start: ${reason}`,
    locked: ({ host, pid, path, address }: Locked) =>
      `Quorate is already ${host === 'serve' ? 'being served to a browser' : 'open in a window'} (process ${pid}) with the ` +
      `data folder ${path}. ` +
      (address === null ? 'Use that one, or close it first' : `Open it at ${address}, or close it first`) +
      '; to use another folder, set QUORATE_DATA.',
    notYours: (path: string) =>
      `${path} belongs to another user, who could make Quorate run their programs. ` +
      'Set QUORATE_DATA to a folder of your own.',
    newer: (path: string) =>
      `The data folder ${path} was written by a newer version of Quorate. Start that version; to use another folder, ` +
      'set QUORATE_DATA.',
    notPermitted: (action: FileAction, path: string) =>
      `Quorate may not ${actions[action]} ${path}. Check who owns it and its permissions.`,
    diskFull: (path: string) => `There is no space left for ${path}. Free some, then start Quorate again.`,
    diskReadOnly: (path: string) =>
      `The disk of ${path} is read-only. Make it writable, then start Quorate again; to use another data folder, set ` +
      'QUORATE_DATA.',
    otherKind: (path: string) =>
      `${path} is a file where Quorate needs a folder, a folder, pipe or device where it needs a file, or a link that leads in a circle. Move it away, then start Quorate again; ` +
      'to use another data folder, set QUORATE_DATA.',
    tooManyFiles: (path: string) =>
      `Quorate cannot open ${path}: too many files are open. Close some programs, or raise ` +
      'the limit (“ulimit -n”), then start Quorate again.',
    leadsNowhere: (path: string) =>
      `${path} cannot be made or found: a link in it leads nowhere, or its folder was removed. Repair that, then start ` +
      'Quorate again; to use another data folder, set QUORATE_DATA.',
    systemSays: (path: string, detail: string) =>
      `Quorate cannot use ${path}: the system says “${detail}”. Repair that, then start Quorate again; to use another ` +
      'data folder, set QUORATE_DATA.',
    noPage: (folder: string) => `The window’s page is not in ${folder}. Install Quorate again.`,
  },

  /** What the headless host answers to a request that gets no page. */
  answers: {
    fileNotRead: 'The file could not be read.',
    otherName: 'This server does not go by that name.',
    onlyGet: 'Only GET is allowed.',
    webSocket: 'Only a WebSocket is served here.',
    nothing: 'Not found.',
  },
};
