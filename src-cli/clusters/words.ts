/** The cluster of `up` without a name. The window never suggests it, so a script does not meet a cluster that was made by hand. */
export const DEFAULT_NAME = 'default';

/** The commands that act on one node. */
export const VERBS = ['kill', 'pause', 'resume', 'stop', 'start', 'cut-off'] as const;
export type Verb = (typeof VERBS)[number];

export function bringsBack(verb: Verb | undefined): verb is 'start' | 'resume' {
  return verb === 'start' || verb === 'resume';
}

export const SHELLS = ['sh', 'bash', 'zsh', 'fish', 'tcsh', 'powershell', 'cmd'] as const;
export type Shell = (typeof SHELLS)[number];
