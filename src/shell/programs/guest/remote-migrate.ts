/**
 * `qm remote-migrate` and `pct remote-migrate`: migration to another cluster. The simulator has only one cluster, so
 * only the initial checks are simulated: reachability, certificate fingerprint, API token and a free VMID.
 */

import { clusterGuests } from '#simulator/guests/config.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { resolveName } from '#simulator/os/network/names.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { entryAt } from '#simulator/pmxcfs/database.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { INTEGER, propertyString, REQUIRED_TEXT, TEXT } from '#simulator/settings/schemas.ts';
import {
  type CommandDeclaration,
  type OptionDeclaration,
  type Parameters,
  stringOption,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { webFailure } from '../network/connecting.ts';
import { checkReachability } from '../network/reach.ts';
import { webFingerprint } from '../pvecm/certificate.ts';
import { guestWord, vmidArgument } from './guest-helpers.ts';

const PORT = '8006';
const ENDPOINT = propertyString({
  apitoken: REQUIRED_TEXT,
  host: REQUIRED_TEXT,
  fingerprint: TEXT,
  port: INTEGER,
});

/**
 * Resolves a server name to a host of this cluster. Returns undefined if it is unreachable or not a Proxmox VE node.
 */
function webHost({ ctx: { world }, host }: Process, server: string): string | undefined {
  const address = resolveName(world, host, server);
  const found = address === undefined ? undefined : checkReachability(world, host, address);
  return found?.kind === 'answers' && runningPmxcfs(world, found.host) ? found.host : undefined;
}

/**
 * Authenticates an API token on the target host.
 * @throws PveError if the token does not exist or its secret is wrong
 */
function requireToken({ ctx }: Process, host: string, apitoken: string): void {
  const [, user = '', token = '', secret = ''] =
    /^(?:PVEAPIToken=)?([^!=]+)!([^=]+)=(.*)$/.exec(apitoken) ?? [];
  const database = runningPmxcfs(ctx.world, host)?.pmxcfs.database;
  const lines = (entryAt(database, 'priv/token.cfg')?.content ?? '').split('\n');
  const line = lines.find((each) => each.startsWith(`${user}!${token} `));
  if (line === undefined) fail(`401 no such token '${token}' for user '${user}'`);
  if (line !== `${user}!${token} ${secret}`) fail('401 invalid token value!');
}

function* migrate(process: Process, kind: GuestKind, { text }: Parameters): ProgramRun {
  const { vmid = '', 'target-vmid': target = vmid, 'target-endpoint': endpoint = '' } = text;
  const { host: server = '', port = PORT, fingerprint, apitoken = '' } = readProperties(endpoint);
  const host = port === PORT ? webHost(process, server) : undefined;
  if (host === undefined) return fail(yield* webFailure(process, server, port));
  if (fingerprint?.toUpperCase() !== webFingerprint(process.ctx.world, host)) {
    fail(`500 Can't connect to ${server}:${port} (certificate verify failed)`);
  }
  requireToken(process, host, apitoken);
  if (clusterGuests(process.ctx.world, host).some((guest) => guest.vmid === target)) {
    failParameter('target_vmid', `Guest with ID '${target}' already exists on remote cluster`);
  }
  return yield* syncProgram(() =>
    fail(`${kind.tool} remote-migrate into its own cluster: not simulated yet`),
  );
}

export function remoteMigrateCommand(kind: GuestKind): CommandDeclaration {
  const restart: readonly OptionDeclaration[] = [
    {
      name: 'restart',
      type: 'boolean',
      description: 'Shut down a running container, migrate it and start it on the remote cluster.',
    },
  ];
  const timeout: readonly OptionDeclaration[] = [
    {
      name: 'timeout',
      type: 'integer',
      description: 'Seconds to wait for the container to shut down with --restart.',
    },
  ];
  const isContainer = kind.noun === 'CT';
  return {
    words: ['remote-migrate'],
    implementedBy: `PVE::CLI::${kind.tool}`,
    arguments: [
      vmidArgument(kind),
      {
        ...vmidArgument(kind),
        name: 'target-vmid',
        isOptional: true,
        description: 'VMID to give the guest on the remote cluster.',
      },
      {
        ...stringOption(
          'target-endpoint',
          'Address and credentials of the remote cluster: host=HOST,apitoken=TOKEN,fingerprint=SHA256.',
        ),
        format: ENDPOINT.format,
      },
    ],
    options: [
      { name: 'bwlimit', type: 'integer', minimum: 0, description: 'Bandwidth limit in KiB/s.' },
      {
        name: 'delete',
        type: 'boolean',
        description: 'Delete the guest from this cluster after a successful migration.',
      },
      {
        name: 'online',
        type: 'boolean',
        description: 'Migrate a running guest without stopping it. This works only for VMs.',
      },
      ...(isContainer ? restart : []),
      {
        ...stringOption(
          'target-bridge',
          "Bridge on the remote node to connect the guest's network devices to.",
        ),
        isRequired: true,
      },
      {
        ...stringOption('target-storage', "Storage on the remote node for the guest's disks."),
        isRequired: true,
      },
      ...(isContainer ? timeout : []),
    ],
    description: `Migrate a ${guestWord(kind)} to another cluster. The simulator runs only the initial checks.`,
    run: (process, parameters) => catchPveError(process, () => migrate(process, kind, parameters)),
  };
}
