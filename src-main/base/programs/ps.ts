/** `ps` writes times in the user's language and time zone. A start time identifies a process, so it must not change with them. */
export function psEnvironment(): NodeJS.ProcessEnv {
  return { ...process.env, LC_ALL: 'C', TZ: 'UTC0' };
}
