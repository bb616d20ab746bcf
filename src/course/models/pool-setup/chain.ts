/** Joins commands with `&&`, one per line, so that a paste stops at the first error. */
export function chained(commands: readonly string[]): string[] {
  return commands.map((command, at) => (at < commands.length - 1 ? `${command} &&` : command));
}
