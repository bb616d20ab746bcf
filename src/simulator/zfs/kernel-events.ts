/** Posts ZFS events as the kernel module does (`zfs_fm.c`), with its deduplication and rate limits. */
import { blockDevice } from '../os/disks/block-devices.ts';
import { unitState } from '../os/units.ts';
import type {
  EventClass,
  EventRequest,
  EventVdev,
  KernelEvent,
  LoadContext,
  LoggedEvent,
} from './kernel-event-types.ts';
import { NO_ERROR_COUNTS } from './pool/new-vdev.ts';
import type { ZfsContext } from './pool-state.ts';
import type { Pool, ZfsWorld } from './types.ts';
import { placedVdevs } from './vdev/find.ts';
import { vdevHealth } from './vdev/state.ts';
import { poolLeaves } from './vdev/tree.ts';
import type { LeafVdev, Vdev, VdevState } from './vdev/types.ts';

/** The maximum number of stored events (`zfs_zevent_len_max`). Older ones are dropped. */
export const MAX_KERNEL_EVENTS = 512;
/** Rate limit per device (`zfs_checksum_events_per_second`). */
export const CHECKSUM_EVENTS_PER_SECOND = 20;
const SECOND_MS = 1000;
/** `zfs_zevent_retain_expire_secs`: the same error is not posted twice within this time. */
const RETAIN_MS = 900_000;

/** The limit on logged error reports per device, like the kernel's default rate limit. */
const LOG_RATE_LIMIT = { burst: 10, intervalMs: 5000 } as const;

/** Events of a host that are still kept, the oldest first. */
export function kernelEvents(world: ZfsWorld, host: string): readonly KernelEvent[] {
  return world.zfs[host]?.kernelEvents ?? [];
}

/** `zpool events -c`: clears the events and returns their number. */
export function clearKernelEvents(world: ZfsWorld, host: string): number {
  const zfs = world.zfs[host];
  const count = zfs?.kernelEvents.length ?? 0;
  if (zfs) zfs.kernelEvents = [];
  return count;
}

/** Clears the events and restarts their numbering, as a reboot does. */
export function resetKernelEvents(world: ZfsWorld, host: string): void {
  const zfs = world.zfs[host];
  if (!zfs) return;
  zfs.kernelEvents = [];
  zfs.nextKernelEventId = 1;
}

function typeOf(vdev: Vdev): string {
  if (vdev.type !== 'leaf') return vdev.type;
  if (vdev.isDistributed) return 'dspare';
  return vdev.path.startsWith('/dev/') ? 'disk' : 'file';
}

function describe(pool: Pool, vdev: Vdev): EventVdev {
  const { guid } = vdev;
  const placed = [...placedVdevs(pool)].find((other) => other.vdev.guid === guid);
  const above = placed?.parent;
  const parent = above ? { guid: above.guid, type: typeOf(above) } : { guid: pool.guid, type: 'root' };
  return {
    guid,
    type: typeOf(vdev),
    ...(vdev.type === 'leaf' ? { path: vdev.path } : {}),
    state: vdevHealth(vdev).state,
    ashift: placed?.top.ashift ?? 0,
    errors: vdev.type === 'leaf' ? vdev.errors : NO_ERROR_COUNTS,
    parent,
  };
}

interface EventDetails {
  /** Whether the pool is being created or imported; `none` by default. */
  readonly context?: LoadContext;
  readonly vdev?: Vdev;
  readonly lastState?: KernelEvent['lastState'];
  readonly request?: EventRequest;
}

function isFlooding(earlier: readonly KernelEvent[], event: KernelEvent): boolean {
  const isSimilar = (other: KernelEvent) =>
    other.atMs > event.atMs - LOG_RATE_LIMIT.intervalMs &&
    other.class === event.class &&
    other.vdev?.guid === event.vdev?.guid;
  return event.request !== undefined && earlier.filter(isSimilar).length >= LOG_RATE_LIMIT.burst;
}

function loggedEvent(world: ZfsWorld, host: string, { pool, vdev, request }: KernelEvent): LoggedEvent {
  const { path, state = 'online' } = vdev ?? {};
  const found = path !== undefined && request ? blockDevice(world, host, path) : undefined;
  const disk = found?.disk === undefined ? {} : { disk: { name: found.disk, startBytes: found.startBytes } };
  const daemonPid = unitState(world, host, 'zfs-zed')?.pid;
  return {
    poolState: pool.state,
    ...(path === undefined ? {} : { device: { path, state, ...disk } }),
    ...(request ? { request } : {}),
    ...(daemonPid === undefined ? {} : { daemonPid }),
  };
}

/** Posts an event of a pool or one of its vdevs. */
export function postEvent(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  eventClass: EventClass,
  details: EventDetails = {},
): void {
  const zfs = ctx.world.zfs[host];
  if (!zfs) return;
  const { context = 'none', vdev, lastState, request } = details;
  const event: KernelEvent = {
    id: zfs.nextKernelEventId++,
    atMs: ctx.nowMs,
    class: eventClass,
    pool: {
      name: pool.name,
      guid: pool.guid,
      state: pool.state,
      failmode: pool.properties.failmode ?? 'wait',
      context,
      spares: pool.spares.map(({ leaf: { path, guid } }) => ({ path, guid })),
    },
    ...(vdev ? { vdev: describe(pool, vdev) } : {}),
    ...(lastState ? { lastState } : {}),
    ...(request ? { request } : {}),
  };
  const log = isFlooding(zfs.kernelEvents, event) ? {} : { log: loggedEvent(ctx.world, host, event) };
  zfs.kernelEvents = [...zfs.kernelEvents, event].slice(-MAX_KERNEL_EVENTS);
  ctx.emit('zfs.kernel-event', { id: event.id, class: eventClass, pool: pool.name, ...log }, host);
}

function isSameError({ vdev, request }: KernelEvent, leaf: LeafVdev, other: EventRequest): boolean {
  return (
    vdev?.guid === leaf.guid &&
    request?.place?.offsetBytes === other.place?.offsetBytes &&
    JSON.stringify(request) === JSON.stringify(other)
  );
}

/** Whether this error was posted recently (`zfs_ereport_is_duplicate()`). */
function isDuplicate(
  events: readonly KernelEvent[],
  nowMs: number,
  leaf: LeafVdev,
  request: EventRequest,
): boolean {
  return events.some((event) => event.atMs > nowMs - RETAIN_MS && isSameError(event, leaf, request));
}

/** Whether the device has reached the rate limit for checksum events (`zfs_is_ratelimiting_event()`). */
function isLimited(events: readonly KernelEvent[], nowMs: number, leaf: LeafVdev): boolean {
  const recent = events.filter(
    (event) =>
      event.atMs > nowMs - SECOND_MS &&
      event.class === 'ereport.fs.zfs.checksum' &&
      event.vdev?.guid === leaf.guid,
  );
  return recent.length >= CHECKSUM_EVENTS_PER_SECOND;
}

/** Posts a failed request to a leaf, unless it is a duplicate or a rate-limited checksum error. */
export function postError(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  leaf: LeafVdev,
  request: EventRequest,
  context: LoadContext = 'none',
): 'posted' | 'duplicate' | 'limited' {
  const events = kernelEvents(ctx.world, host);
  if (isDuplicate(events, ctx.nowMs, leaf, request)) return 'duplicate';
  if (request.error === 'checksum' && isLimited(events, ctx.nowMs, leaf)) return 'limited';
  postEvent(ctx, host, pool, `ereport.fs.zfs.${request.error}`, { vdev: leaf, request, context });
  return 'posted';
}

/** Captures the leaf states by GUID, for `postStateChanges`. */
export function leafStates(pool: Pool): ReadonlyMap<string, VdevState> {
  return new Map(poolLeaves(pool).map(({ guid, state }) => [guid, state]));
}

/** Posts an event for each leaf whose state has changed (`zfs_post_state_change()`). */
export function postStateChanges(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  before: ReadonlyMap<string, VdevState>,
): void {
  for (const vdev of poolLeaves(pool)) {
    const lastState = before.get(vdev.guid);
    if (lastState !== undefined && lastState !== vdev.state)
      postEvent(ctx, host, pool, 'resource.fs.zfs.statechange', { vdev, lastState });
  }
}
