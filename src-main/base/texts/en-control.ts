interface Running {
  readonly host: string;
  readonly version: string;
  readonly pid: number;
}

/** Why a command has no engine, and what to do. */
export const control = {
  noAnswer: (dataFolder: string) =>
    `Quorate does not answer for the data folder ${dataFolder}. If it is suspended or hangs, resume it or end it, then try again.`,
  ended: (dataFolder: string) =>
    `Quorate’s background process ended as it started. See log/engine.log in ${dataFolder}.`,
  lost: 'Quorate was closed before the command was done. Check what took effect before you repeat it.',
  throwawayEnded: 'Quorate’s process for the throwaway cluster has ended. It may have been killed.',
  noTemporaryFolder: (reason: string) =>
    `Quorate cannot make a temporary folder (${reason}). Set TMPDIR to a folder that you can write to.`,
  otherVersion: ({ host, version, pid }: Running, own: string) =>
    `Quorate ${version} is running (process ${pid}), but this command is version ${own}. ` +
    `${host === 'background' ? 'Let its commands end' : 'Close it'}, then try again.`,
  busy: (pid: number, dataFolder: string) =>
    `A quorate command is still using the data folder ${dataFolder} (through process ${pid}). Let the command finish or end it, ` +
    'then try again.',
};
