/** Maps HA resources to their guests. For example, `ct:101` is container 101. */

import {
  guestConfig,
  guestConfigFile,
  guestCores,
  guestMemoryBytes,
  guestPath,
} from '../../guests/config.ts';
import { formatGuestConfigFile } from '../../guests/config-text.ts';
import { CT, type GuestKind, VM } from '../../guests/kinds.ts';
import type { RunningGuest, Vmid } from '../../guests/types.ts';
import type { Context } from '../../kernel/types.ts';
import { commitFile, commitMove } from '../../pmxcfs/replicate.ts';
import type { Usage } from '../environment.ts';
import { LEFTOVER_LOCKS } from '../leftover-locks.ts';
import type { Sid } from '../types.ts';
import { serviceConfigs } from './resources.ts';
import type { HaWorld } from './types.ts';

export interface ServiceGuest {
  readonly kind: GuestKind;
  readonly vmid: Vmid;
}

/** The guest that a service's id names. */
export function guestOf(sid: Sid): ServiceGuest {
  return { kind: sid.startsWith('ct:') ? CT : VM, vmid: sid.slice(sid.indexOf(':') + 1) };
}

/** The configured cores and memory of a guest on `node`, as `host` sees them. */
export function guestUsage(
  world: HaWorld,
  host: string,
  node: string,
  { type, vmid }: Pick<RunningGuest, 'type' | 'vmid'>,
): Usage {
  const config = guestConfig(world, host, type, vmid, node) ?? {};
  return { cpu: guestCores(config), memBytes: guestMemoryBytes(config) };
}

/** The configured cores and memory of a service's guest, as `host` sees them. */
export function serviceUsage(world: HaWorld, host: string, sid: Sid): Usage {
  const { kind, vmid } = guestOf(sid);
  const node = serviceConfigs(world, host)[sid]?.node ?? host;
  return guestUsage(world, host, node, { type: kind.type, vmid });
}

/** Moves a guest's configuration file to another node's directory. */
export function moveGuestConfig<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  { kind, vmid }: ServiceGuest,
  from: string,
  to: string,
): void {
  commitMove(ctx, host, guestPath(from, kind.type, vmid), guestPath(to, kind.type, vmid));
}

/** Removes the lock that an interrupted action left on a service's guest. Returns its name. */
export function removeLeftoverLock<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  sid: Sid,
): string | undefined {
  const { kind, vmid } = guestOf(sid);
  const node = serviceConfigs(ctx.world, host)[sid]?.node ?? host;
  const found = guestConfigFile(ctx.world, host, kind.type, vmid, node);
  const { lock, ...config } = found?.config ?? {};
  if (!found || lock === undefined || !LEFTOVER_LOCKS.includes(lock)) return undefined;
  const text = formatGuestConfigFile(kind.type, { ...found, config });
  commitFile(ctx, host, guestPath(node, kind.type, vmid), text, text);
  return lock;
}
