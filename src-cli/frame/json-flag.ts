/** Whether a command line has `--json`, for use before it is parsed. What follows `--` is no option of Quorate. */
export function asksForJson(args: readonly string[]): boolean {
  return args.find((arg) => arg === '--json' || arg === '--') === '--json';
}
