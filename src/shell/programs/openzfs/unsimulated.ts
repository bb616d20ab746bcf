import type { Invocation } from './invocation.ts';

/** Fails the command with "not simulated yet". */
export function failUnsimulated(call: Invocation): never {
  return call.fail(`${call.tool.name} ${call.subcommand.name}: not simulated yet`);
}
