/** Sets the host ID that ZFS writes into the labels of a host's pools. */
import type { ZfsContext } from './pool-state.ts';

/** Applies a new `/etc/hostid` (eight hexadecimal digits) to labels written from now on. */
export function setHostId(ctx: ZfsContext, host: string, hostId: string): void {
  const zfs = ctx.world.zfs[host];
  if (zfs) zfs.hostId = hostId;
}
