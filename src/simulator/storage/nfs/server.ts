/** The storage server behind an `nfs` storage. Its exports are directories of its own file system. */
import { canReachAddress, findAddress } from '../../hardware/reachability.ts';
import type { Host } from '../../hardware/types.ts';
import { resolveName } from '../../os/network/names.ts';
import type { OsWorld } from '../../os/types.ts';

/** The host that this name or address resolves to, whether or not it is reachable. */
export function serverAt(world: OsWorld, host: string, name = ''): Host | undefined {
  return world.hardware.hosts[findAddress(world, resolveName(world, host, name) ?? '')?.host ?? ''];
}

/** The exports of a storage server; undefined if there is none, or if it does not answer this host. */
export function exportsAt(world: OsWorld, host: string, name = ''): readonly string[] | undefined {
  const server = serverAt(world, host, name);
  const isUp = world.os[server?.name ?? '']?.boot !== 'booting';
  return isUp && canReachAddress(world, host, resolveName(world, host, name) ?? '')
    ? server?.exports
    : undefined;
}
