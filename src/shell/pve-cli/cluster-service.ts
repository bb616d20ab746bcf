/**
 * Checks that pmxcfs is running. The Proxmox VE tools load the access control list from it before they run a command.
 */

import { isMounted } from '#simulator/pmxcfs/cluster-status.ts';
import type { Process } from '../types.ts';
import type { CommandDeclaration } from './declaration.ts';

const ECONNREFUSED = 111;

function needsPmxcfs({ implementedBy, words: [verb = ''] }: CommandDeclaration): boolean {
  const controlsDaemon =
    implementedBy.startsWith('PVE::Service::') && /^(start|stop|restart|status)$/.test(verb);
  return implementedBy !== 'help' && !controlsDaemon;
}

/** Prints the error and returns the exit code if the command needs pmxcfs and that is not running. */
export function reportMissingPmxcfs(process: Process, command: CommandDeclaration): number | undefined {
  if (isMounted(process.ctx.world, process.host) || !needsPmxcfs(command)) return undefined;
  for (const request of [1, 2, 3]) process.err(`ipcc_send_rec[${request}] failed: Connection refused\n`);
  process.err('Unable to load access control list: Connection refused\n');
  return ECONNREFUSED;
}
