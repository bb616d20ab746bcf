/**
 * `pvesm scan` for network servers. Only NFS exports are simulated. Every other scan gives the client tool's result
 * for a refused connection, an unreachable host or an unknown name.
 */

import { resolveName } from '#simulator/os/network/names.ts';
import { exportsAt } from '#simulator/storage/nfs/server.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { type ConnectFailure, connectTo, webFailure } from '../network/connecting.ts';
import { FINGERPRINT } from './options.ts';

const API_MODULE = 'PVE::API2::Storage::Scan';
function addressOf({ ctx, host }: Process, server: string): string {
  const address = resolveName(ctx.world, host, server);
  return address ?? fail(`unable to resolve address for server '${server}'`);
}

/**
 * The RPC error of `showmount` for each connection failure. Proxmox VE hosts have a port mapper, but no NFS server
 * behind it.
 */
const RPC: Readonly<Record<ConnectFailure, string>> = {
  refused: 'Program not registered',
  unreachable: 'Port mapper failure - Unable to receive: errno 113 (No route to host)',
  silent: 'Port mapper failure - Timed out',
};

function* scanNfs(process: Process, { text: { server = '' } }: Parameters): ProgramRun {
  const address = addressOf(process, server);
  const exports = exportsAt(process.ctx.world, process.host, address);
  if (exports) {
    const width = Math.max(0, ...exports.map(({ length }) => length));
    for (const path of exports.toSorted()) process.out(`${path.padEnd(width)} *\n`);
    return 0;
  }
  const outcome = yield* connectTo(process, address);
  process.err(`clnt_create: RPC: ${RPC[outcome]}\n`);
  return fail(`command '/sbin/showmount --no-headers --exports ${address}' failed: exit code 1`);
}

const SMB: Readonly<Record<ConnectFailure, string>> = {
  refused: 'CONNECTION_REFUSED',
  unreachable: 'HOST_UNREACHABLE',
  silent: 'IO_TIMEOUT',
};

function* scanCifs(process: Process, { text: { server = '' } }: Parameters): ProgramRun {
  const outcome = yield* connectTo(process, addressOf(process, server));
  return fail(`unexpected status: NT_STATUS_${SMB[outcome]})`);
}

/** Scans an iSCSI portal. An unreachable portal yields an empty list of targets, not an error. */
function* scanIscsi(process: Process, { text: { portal = '' } }: Parameters): ProgramRun {
  const [server = ''] = portal.split(':');
  const address = resolveName(process.ctx.world, process.host, server);
  if (address === undefined) failParameter('portal', `unable to resolve portal address '${portal}'`);
  else yield* connectTo(process, address);
  return 0;
}

function* scanPbs(process: Process, { text: { server = '', port = '8007' } }: Parameters): ProgramRun {
  return fail(`error fetching datastores - ${yield* webFailure(process, server, port)}`);
}

const NAME = /^[\w.:[\]-]+$/;

function serverNamed(name: string, problem: string): OptionDeclaration {
  const refuse = (text: string) => (NAME.test(text) ? undefined : `invalid format - ${problem}`);
  return { ...stringOption(name, 'Host name or IP address of the server to scan.'), refuse };
}

const server = serverNamed('server', 'value does not look like a valid server name or IP address');
const portal = serverNamed('portal', 'value does not look like a valid portal address');

function command(
  type: string,
  declared: Pick<CommandDeclaration, 'arguments' | 'options' | 'description' | 'hasFormatOptions'>,
  run: (process: Process, parameters: Parameters) => ProgramRun,
): CommandDeclaration {
  return {
    ...declared,
    words: ['scan', type],
    implementedBy: API_MODULE,
    run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
  };
}

export const networkScans: readonly CommandDeclaration[] = [
  command(
    'cifs',
    {
      arguments: [server],
      options: [
        stringOption('domain', 'SMB domain or workgroup of the user.'),
        stringOption('password', 'Password for logging in to the SMB server.'),
        stringOption('username', 'User name for logging in to the SMB server.'),
      ],
      description: 'List the shares of an SMB/CIFS server.',
    },
    scanCifs,
  ),
  command(
    'iscsi',
    { arguments: [portal], options: [], description: 'List the targets of an iSCSI server.' },
    scanIscsi,
  ),
  command(
    'nfs',
    { arguments: [server], options: [], description: 'List the exports of an NFS server.' },
    scanNfs,
  ),
  command(
    'pbs',
    {
      arguments: [
        server,
        stringOption('username', 'User or API token on the backup server, such as root@pam.'),
      ],
      options: [
        {
          ...FINGERPRINT,
          name: 'fingerprint',
          description: "SHA-256 fingerprint of the backup server's certificate.",
        },
        {
          ...stringOption('password', 'Password of the user, or secret of the API token.'),
          isRequired: true,
        },
        {
          name: 'port',
          type: 'integer',
          minimum: 1,
          maximum: 65535,
          description: 'TCP port of the backup server. The default is 8007.',
        },
      ],
      hasFormatOptions: true,
      description: 'List the datastores of a Proxmox Backup Server.',
    },
    scanPbs,
  ),
];
