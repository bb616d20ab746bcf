/** `snapshot`, `rollback`, `delsnapshot` and `listsnapshot` of `qm` and `pct`. */

import type { GuestConfig, GuestConfigFile } from '#simulator/guests/config-text.ts';
import { attachedDisks, guestDisks } from '#simulator/guests/disks.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { configLock, migrationLock } from '#simulator/guests/locks.ts';
import { skippedFreezeLines } from '#simulator/guests/skipped-freeze.ts';
import {
  clearRollbackPath,
  deleteGuestSnapshot,
  rollBackGuest,
  rollbackRefusal,
  type SnapshotRefusal,
  type SnapshotResult,
  takeGuestSnapshot,
} from '#simulator/guests/snapshots.ts';
import { clockText, dateText, type WallTime, wallTime } from '#simulator/os/wall-clock.ts';
import { jobsOf } from '#simulator/replication/jobs.ts';
import { jobWithoutSnapshot, replicatedVolumes } from '#simulator/replication/volumes.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import {
  guestWord,
  requireConfigFile,
  requireGuest,
  requireUnlocked,
  vmidArgument,
  writeConfigFile,
} from './guest-helpers.ts';
import { startLocalGuest, stopLocalGuest } from './start-stop.ts';

const SECOND_MS = 1000;

function refusalText(refusal: SnapshotRefusal): string {
  if (refusal.reason === 'storage') return storageRefusalText(refusal.refusal);
  if (refusal.reason === 'incomplete')
    return `unable to rollback to incomplete snapshot (snapstate = ${refusal.state})`;
  return refusal.reason === 'name-taken'
    ? `snapshot name '${refusal.name}' already used`
    : `snapshot '${refusal.name}' does not exist`;
}

interface SnapshotTarget {
  readonly kind: GuestKind;
  readonly vmid: string;
  readonly name: string;
}

/**
 * Locks the guest and returns its configuration file as it was before locking.
 * @throws PveError if it is already locked
 */
function* lock(
  worker: Process,
  { kind, vmid }: SnapshotTarget,
  reason: string,
): Generator<Wait, GuestConfigFile, Resume> {
  yield* holdLock(worker, configLock(kind, vmid));
  yield* waitForDelivery(worker.ctx, worker.host);
  const config = requireUnlocked(worker, kind, vmid);
  const before = requireConfigFile(worker, kind, vmid);
  writeConfigFile(worker, kind, vmid, { ...before, config: { ...config, lock: reason } });
  return before;
}

/**
 * Writes the resulting configuration file. This releases the lock, unless the operation failed partway.
 * @throws PveError
 */
function finish(
  worker: Process,
  { kind, vmid }: SnapshotTarget,
  before: GuestConfigFile,
  result: SnapshotResult,
): void {
  writeConfigFile(worker, kind, vmid, result.ok ? { ...before, ...result.text } : (result.left ?? before));
  if (!result.ok) fail(refusalText(result.refusal));
}

function* take(worker: Process, subject: SnapshotTarget, { text }: Parameters): ProgramRun {
  const { kind, name } = subject;
  if (name === 'current') fail("unable to use snapshot name 'current' (reserved name)");
  if (text.vmstate === '1') fail('qm snapshot --vmstate: not simulated yet');
  const isBound = guestDisks(requireGuest(worker, kind, subject.vmid)).some(({ volume }) =>
    volume.startsWith('/'),
  );
  if (kind.type === 'lxc' && isBound) fail('snapshot feature is not available');
  const before = yield* lock(worker, subject, 'snapshot');
  const result = takeGuestSnapshot(worker.ctx, worker.host, before, name, text.description);
  if (kind.type === 'qemu' && result.ok) {
    for (const line of skippedFreezeLines(worker.ctx.world, worker.host, subject.vmid))
      worker.out(`${line}\n`);
    for (const { key, volume } of attachedDisks(before.config))
      worker.out(`snapshotting 'drive-${key}' (${volume})\n`);
  }
  if (
    !result.ok &&
    result.refusal.reason === 'storage' &&
    result.refusal.refusal.rule !== 'volume.no-snapshots'
  )
    worker.err('snapshot create failed: starting cleanup\n');
  finish(worker, subject, before, result);
  return 0;
}

function* remove(worker: Process, subject: SnapshotTarget, { text }: Parameters): ProgramRun {
  const { ctx, host } = worker;
  const { kind, vmid, name } = subject;
  const isForced = text.force === '1';
  const error = 'Failed to obtain guest migration lock - replication running?';
  if (!isForced) yield* holdLock(worker, migrationLock(vmid), { error });
  const snapshot = requireConfigFile(worker, kind, vmid).snapshots[name] ?? {};
  const volumes = attachedDisks(snapshot).map(({ volume }) => volume);
  const job = isForced ? undefined : jobWithoutSnapshot(ctx.world, host, { vmid, type: kind.type }, volumes);
  if (job) fail(`snapshot '${name}' needed by replication job '${job.id}' - run replication first`);
  const before = yield* lock(worker, subject, 'snapshot-delete');
  const result = deleteGuestSnapshot(ctx, host, before, name, isForced);
  for (const refusal of (result.ok && result.ignored) || []) worker.err(`${storageRefusalText(refusal)}\n`);
  finish(worker, subject, before, result);
  return 0;
}

/** The volumes from which a rollback may remove replication snapshots: none without a job. A disabled job counts. */
function volumesWithJob({ ctx, host }: Process, { kind, vmid }: SnapshotTarget): readonly string[] {
  if (!jobsOf(ctx.world, host).some(({ guest }) => guest === vmid)) return [];
  const volumes = replicatedVolumes(ctx.world, host, { vmid, type: kind.type }, 'removal');
  return 'problem' in volumes ? [] : volumes;
}

/** Rolls back to a snapshot. A running guest is stopped first and is restarted only with `--start`. */
function* rollBack(worker: Process, subject: SnapshotTarget, { text }: Parameters): ProgramRun {
  const { ctx, host } = worker;
  const { kind, vmid, name } = subject;
  yield* holdLock(worker, migrationLock(vmid));
  yield* holdLock(worker, configLock(kind, vmid));
  const file = requireConfigFile(worker, kind, vmid);
  const refusal = rollbackRefusal(ctx.world, host, file, name, volumesWithJob(worker, subject));
  if (refusal) fail(refusalText(refusal));
  const before = yield* lock(worker, subject, 'rollback');
  const { attempted, refusal: kept } = clearRollbackPath(ctx, host, before, name);
  for (const snapshot of attempted) worker.err(`WARN: removing replication snapshot '${snapshot}'\n`);
  if (kept) finish(worker, subject, before, { ok: false, refusal: { reason: 'storage', refusal: kept } });
  if (attempted.length > 0)
    worker.err(`WARN: you shouldn't remove '${name}' before running the next replication!\n`);
  yield* stopLocalGuest(worker, vmid);
  finish(worker, subject, before, rollBackGuest(ctx, host, before, name));
  return text.start === '1' ? yield* startLocalGuest(worker, kind, vmid) : 0;
}

/** Sorts oldest first. The current state has no `snaptime` and comes last. */
function byTime([, a]: readonly [string, GuestConfig], [, b]: readonly [string, GuestConfig]): number {
  return Number(a.snaptime ?? Number.MAX_VALUE) - Number(b.snaptime ?? Number.MAX_VALUE);
}

/** Formats a time such as `2026-11-22 07:00:12`. */
function timestampText(time: WallTime): string {
  return `${dateText(time)} ${clockText(time)}`;
}

function treeLines(
  process: Process,
  all: readonly (readonly [string, GuestConfig])[],
  parent: string | undefined,
  prefix: string,
): string {
  const { world } = process.ctx;
  const isRoot = ({ parent: above }: GuestConfig) =>
    above === undefined || !all.some(([name]) => name === above);
  return all
    .filter(([, config]) => (parent === undefined ? isRoot(config) : config.parent === parent))
    .toSorted(byTime)
    .map(([name, { snaptime, description = 'no-description' }]) => {
      const atMs = Number(snaptime) * SECOND_MS - world.kernel.startEpochMs;
      const time = snaptime === undefined ? '' : timestampText(wallTime(world, process.host, atMs));
      const note = description.split('\n')[0] ?? '';
      const line = `${prefix} ${name.padEnd(30 - prefix.length)} ${time.padEnd(23)} ${note}\n`;
      return line + treeLines(process, all, name, ` ${prefix}`);
    })
    .join('');
}

function list(process: Process, kind: GuestKind, vmid: string): number {
  const { config, snapshots } = requireConfigFile(process, kind, vmid);
  const now = {
    ...(config.parent === undefined ? {} : { parent: config.parent }),
    description: 'You are here!',
  };
  process.out(treeLines(process, [...Object.entries(snapshots), ['current', now]], undefined, '`->'));
  return 0;
}

function validateSnapshotName(name: string): string | undefined {
  return /^[a-z][\w-]+$/i.test(name) ? undefined : `invalid format - invalid configuration ID '${name}'`;
}

/** Declares the snapshot commands for VMs or containers. */
export function snapshotCommands(kind: GuestKind): readonly CommandDeclaration[] {
  const implementedBy = kind.type === 'qemu' ? 'PVE::API2::Qemu' : 'PVE::API2::LXC::Snapshot';
  const snapname = {
    name: 'snapname',
    type: 'string',
    maxLength: 40,
    refuse: validateSnapshotName,
    description: 'Name of the snapshot.',
  } as const;
  const command = (
    word: string,
    description: string,
    options: readonly OptionDeclaration[],
    run: (worker: Process, subject: SnapshotTarget, parameters: Parameters) => ProgramRun,
  ): CommandDeclaration => ({
    words: [word],
    implementedBy,
    arguments: [vmidArgument(kind), snapname],
    options,
    description,
    run: (process, parameters) =>
      catchPveError(process, () => {
        const { vmid = '', snapname: name = '' } = parameters.text;
        const task = { tool: kind.tool, type: `${kind.task}${word}`, id: vmid };
        return runAsTask(process, task, (worker) => run(worker, { kind, vmid, name }, parameters));
      }),
  });
  const notes: OptionDeclaration = {
    name: 'description',
    type: 'string',
    description: 'Free-text description of the snapshot.',
  };
  const vmstate: OptionDeclaration = {
    name: 'vmstate',
    type: 'boolean',
    description: "Also save the VM's RAM. Not simulated yet.",
  };
  return [
    command(
      'snapshot',
      `Take a snapshot of a ${guestWord(kind)}.`,
      kind.type === 'qemu' ? [notes, vmstate] : [notes],
      take,
    ),
    command(
      'rollback',
      `Roll a ${guestWord(kind)} back to a snapshot, discarding all later changes.`,
      [{ name: 'start', type: 'boolean', description: 'Start the guest after the rollback.' }],
      rollBack,
    ),
    command(
      'delsnapshot',
      `Delete a snapshot of a ${guestWord(kind)}.`,
      [
        {
          name: 'force',
          type: 'boolean',
          description:
            'Remove the snapshot from the configuration even if deleting it from the storage fails.',
        },
      ],
      remove,
    ),
    {
      words: ['listsnapshot'],
      implementedBy,
      arguments: [vmidArgument(kind)],
      options: [],
      description: `List the snapshots of a ${guestWord(kind)} as a tree.`,
      run: (process, { text }) =>
        catchPveError(process, () => syncProgram(() => list(process, kind, text.vmid ?? ''))),
    },
  ];
}
