/** Reads and writes `/var/lib/pve-manager/pve-replication-state.json`, a node's job states by guest and target. */
import * as z from 'zod/mini';
import { memoize } from '../kernel/memoize.ts';
import type { Context } from '../kernel/types.ts';
import { putFile } from '../os/files/put-file.ts';
import type { OsWorld } from '../os/types.ts';
import type { JobState, ReplicationJob } from './types.ts';

const STATE_FILE = '/var/lib/pve-manager/pve-replication-state.json';

const states = z.lazy(() => {
  const time = z.catch(z.number(), 0);
  const jobState = z.object({
    last_iteration: time,
    last_try: time,
    last_sync: time,
    fail_count: time,
    last_node: z.optional(z.string()),
    duration: z.optional(z.number()),
    error: z.optional(z.string()),
    storeid_list: z.optional(z.array(z.string())),
    pid: z.optional(z.number()),
    ptime: z.optional(z.string()),
  });
  return z.record(z.string(), z.record(z.string(), jobState));
});

export type GuestStates = Readonly<Record<string, JobState>>;
type States = Readonly<Record<string, GuestStates>>;

/** Parses the state file. A malformed file is treated as empty. */
const readStates = memoize((text): States => {
  try {
    const read = states.safeParse(JSON.parse(text));
    return read.success ? read.data : {};
  } catch {
    return {};
  }
});

function allStates(world: OsWorld, host: string): States {
  return readStates(world.os[host]?.files[STATE_FILE]?.content ?? '{}');
}

export function guestsWithState(world: OsWorld, host: string): readonly string[] {
  return Object.keys(allStates(world, host));
}

const NEW: JobState = { last_iteration: 0, last_try: 0, last_sync: 0, fail_count: 0 };

/** The key of a target in the file. It is prefixed with the job type. */
export function targetId({ target }: Pick<ReplicationJob, 'target'>): string {
  return `local/${target}`;
}

/** This node's states of a guest's jobs, by target. */
export function guestStates(world: OsWorld, host: string, guest: string): GuestStates {
  return allStates(world, host)[guest] ?? {};
}

/** This node's state of a job; all zeros if it has none. */
export function stateOf(world: OsWorld, host: string, job: ReplicationJob): JobState {
  return guestStates(world, host, job.guest)[targetId(job)] ?? NEW;
}

function sorted<T>(members: Readonly<Record<string, T>>): Record<string, T> {
  return Object.fromEntries(Object.entries(members).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Replaces a guest's job states. An empty object removes the guest's entry. */
export function saveGuestStates<W extends OsWorld>(
  ctx: Context<W>,
  host: string,
  guest: string,
  next: GuestStates,
): void {
  const { [guest]: _, ...others } = allStates(ctx.world, host);
  const all = Object.keys(next).length > 0 ? { ...others, [guest]: sorted(next) } : others;
  putFile(ctx, host, STATE_FILE, JSON.stringify(sorted(all)));
}

/** Saves a job's state, or deletes it if `state` is undefined. */
export function saveState<W extends OsWorld>(
  ctx: Context<W>,
  host: string,
  job: ReplicationJob,
  state: JobState | undefined,
): void {
  const { [targetId(job)]: _, ...others } = guestStates(ctx.world, host, job.guest);
  const next = state === undefined ? others : { ...others, [targetId(job)]: state };
  saveGuestStates(ctx, host, job.guest, next);
}

/** Deletes the states of all jobs except `jobs`, which are those of local guests (`purge_old_states`). */
export function purgeOldStates<W extends OsWorld>(
  ctx: Context<W>,
  host: string,
  jobs: readonly ReplicationJob[],
): void {
  const before = allStates(ctx.world, host);
  for (const [guest, states] of Object.entries(before)) {
    const used = jobs.filter((job) => job.guest === guest).map(targetId);
    const kept = Object.entries(states).filter(([target]) => used.includes(target));
    if (kept.length < Object.keys(states).length) {
      saveGuestStates(ctx, host, guest, Object.fromEntries(kept));
    }
  }
}

/** The path of the log of a job's last run. */
export function jobLogPath(id: string): string {
  return `/var/log/pve/replicate/${id}`;
}
