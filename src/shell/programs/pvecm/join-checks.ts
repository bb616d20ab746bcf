/** Preconditions for joining a cluster. */

import { resolveName } from '#simulator/os/network/names.ts';
import { isUnitActive } from '#simulator/os/units.ts';
import { guestsOf } from '#simulator/pmxcfs/guests.ts';
import { resolveOwnName } from '#simulator/pmxcfs/host-address.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';
import type { Links } from './cluster-config.ts';
import { AUTHKEY, CLUSTER_CONF, readClusterConf } from './cluster-files.ts';

function isOwnAddress({ ctx, host }: Process, address: string): boolean {
  return ctx.world.hardware.hosts[host]?.nics.some((nic) => nic.address === address) === true;
}

function addressProblems(process: Process, links: Links): string[] {
  const {
    ctx: { world },
    host,
  } = process;
  const own =
    resolveOwnName(world, host) ??
    fail(
      `hostname lookup '${host}' failed - failed to get address info for: ${host}: Name or service not known`,
    );
  const given = Object.entries(links).map(([number, { address }]) => ({
    label: `link${number}`,
    address: resolveName(world, host, address) ?? address,
  }));
  return [{ label: 'local node address', address: own }, ...given]
    .filter(({ address }) => !isOwnAddress(process, address))
    .map(({ label, address }) => `${label}: cannot use IP '${address}', not found on local node!`);
}

/** All problems that prevent a join, in the order of the upstream checks. */
function joinProblems(process: Process, links: Links): string[] {
  const { ctx, host } = process;
  const database = ctx.world.pmxcfs.hosts[host]?.database;
  const problems = [
    [ctx.world.os[host]?.files[AUTHKEY] !== undefined, `authentication key '${AUTHKEY}' already exists`],
    [readClusterConf(ctx, host) !== undefined, `cluster config '${CLUSTER_CONF}' already exists`],
    [database !== undefined && guestsOf(database).length > 0, 'this host already contains virtual guests'],
    [
      isUnitActive(ctx.world, host, 'corosync'),
      'corosync is already running, is this node already in a cluster?!',
    ],
  ] as const;
  const found = problems.filter(([isWrong]) => isWrong).map(([, text]) => text);
  return [...found, ...addressProblems(process, links)];
}

/** Prints all problems together; ends the join unless it is forced. */
export function requireJoinable(process: Process, links: Links, isForced: boolean): void {
  const problems = joinProblems(process, links);
  if (problems.length === 0) return;
  process.err(`detected the following error(s):\n${problems.map((text) => `* ${text}\n`).join('')}`);
  if (!isForced) fail('Check if node may join a cluster failed!');
  process.err('\nWARNING : detected error but forced to continue!\n\n');
}
