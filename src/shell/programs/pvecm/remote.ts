/** Connections from pvecm to other hosts, through the API or SSH. */

import { resolveName } from '#simulator/os/network/names.ts';
import { isSshListening } from '#simulator/os/network/sshd.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { logRefusedKeys } from '#simulator/pmxcfs/ssh-attempt.ts';
import { sshCommand, sshFailure } from '#simulator/pmxcfs/ssh-command.ts';
import { acceptsKey, offeredMethods } from '#simulator/pmxcfs/ssh-trust.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';
import { checkReachability } from '../network/reach.ts';

/** The result of a connection attempt: the host reached, or the system's error message. */
export type ConnectionResult =
  | { readonly ok: true; readonly host: string; readonly address: string }
  | { readonly ok: false; readonly failure: string };

/** Tries to connect to the service `unit` at a host name or address. */
export function connectToService({ ctx, host }: Process, target: string, unit: string): ConnectionResult {
  const address = resolveName(ctx.world, host, target);
  if (address === undefined) return { ok: false, failure: 'Name or service not known' };
  const answer = checkReachability(ctx.world, host, address);
  switch (answer.kind) {
    case 'silent':
      return { ok: false, failure: 'Connection timed out' };
    case 'unreachable':
    case 'no-route':
      return { ok: false, failure: 'No route to host' };
    case 'answers':
      return (
        unit === 'ssh'
          ? isSshListening(ctx.world, answer.host, address)
          : isUnitActive(ctx.world, answer.host, unit)
      )
        ? { ok: true, host: answer.host, address }
        : { ok: false, failure: 'Connection refused' };
  }
}

/** Returns the SSH error if root cannot log in to a host outside the cluster with its key, otherwise undefined. */
export function loginFailure(process: Process, address: string): string | undefined {
  const { ctx, host } = process;
  const answer = connectToService(process, address, 'ssh');
  if (!answer.ok) return `ssh: connect to host ${address} port 22: ${answer.failure}`;
  if (acceptsKey(ctx.world, host, answer.host)) return undefined;
  logRefusedKeys(ctx, { client: host, server: answer.host, address: answer.address }).giveUp();
  return `root@${address}: Permission denied (${offeredMethods(ctx.world, answer.host).join()}).`;
}

/** Prints an external command's error output and fails pvecm with "command … failed". */
export function failCommand(process: Process, command: string, error: string, exitCode: number): never {
  process.err(`${error}\n`);
  return fail(`command '${command}' failed: exit code ${exitCode}`);
}

/** Like `failCommand`, for a command run on a node over SSH. */
export function failOnNode(
  process: Process,
  node: string,
  command: string,
  error: string,
  exitCode: number,
): never {
  return failCommand(
    process,
    `${sshCommand(process.ctx.world, process.host, node)} -- ${command}`,
    error,
    exitCode,
  );
}

/** Ends pvecm if it cannot log in at a node to run this command. */
export function requireSsh(process: Process, node: string, command: string): void {
  const failure = sshFailure(process.ctx, process.host, node);
  if (failure) failOnNode(process, node, command, failure, 255);
}
