import type { Call } from './call.ts';

/** Fails the command with "not simulated yet". */
export function pending(call: Call): never {
  return call.fail(`${call.tool.name} ${call.subcommand.name}: not simulated yet`);
}
