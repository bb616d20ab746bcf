/** The task of `qm clone` and `pct clone`. */
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { prefixError } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import {
  removeGuestConfig,
  removeLockSetting,
  requireFreeVmid,
  requireUnlocked,
  writeGuest,
} from './guest-helpers.ts';
import { isRunning } from './start-stop.ts';

/** `qm clone` waits only this long for its lock files. */
const LOCK_TIMEOUT_S = 1;

interface CloneIds {
  readonly from: string;
  readonly vmid: string;
}

/**
 * Locks the source and reserves the new VMID. VMs are guarded by their lock files, which the clones of a stopped VM
 * share. A container gets the lock `disk`.
 */
function* lockBoth(
  worker: Process,
  kind: GuestKind,
  { from, vmid }: CloneIds,
): Generator<Wait, void, Resume> {
  const isVm = kind.type === 'qemu';
  if (isVm) {
    yield* holdLock(worker, {
      ...configLock(kind, from, LOCK_TIMEOUT_S),
      isShared: !isRunning(worker, from),
    });
    yield* holdLock(worker, configLock(kind, vmid, LOCK_TIMEOUT_S));
  }
  const source = requireUnlocked(worker, kind, from);
  requireFreeVmid(worker, kind, vmid);
  if (!isVm) writeGuest(worker, kind, from, { ...source, lock: 'disk' });
  writeGuest(
    worker,
    kind,
    vmid,
    isVm ? { description: ' qmclone temporary file\n', lock: 'clone' } : { lock: 'create' },
  );
}

/** Runs `copy`, which adds each new volume to `created`. If it fails, those volumes are deleted again. */
export function runAsCloneTask(
  process: Process,
  kind: GuestKind,
  ids: CloneIds,
  copy: (worker: Process, created: VolumeId[]) => ProgramRun,
): ProgramRun {
  return runAsTask(process, { tool: kind.tool, type: `${kind.task}clone`, id: ids.from }, function* (worker) {
    const { ctx, host } = worker;
    const created: VolumeId[] = [];
    let isDone = false;
    yield* lockBoth(worker, kind, ids);
    try {
      yield* prefixError('clone failed', copy(worker, created));
      isDone = true;
      return 0;
    } finally {
      // A node that has lost power cannot clean up.
      if (!isDone && ctx.world.os[host]?.boot !== 'off') {
        for (const volume of created) freeVolume(ctx, host, volume);
        if (isWritable(ctx.world, host)) removeGuestConfig(worker, kind, ids.vmid);
      }
      removeLockSetting(worker, kind, ids.from, 'disk');
    }
  });
}
