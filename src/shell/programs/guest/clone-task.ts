/** The task of `qm clone` and `pct clone`. */
import type { GuestKind } from '../../../simulator/guests/kinds.ts';
import { freeVolume } from '../../../simulator/storage/allocate.ts';
import type { VolumeId } from '../../../simulator/storage/types.ts';
import { prefixError } from '../../pve-cli/errors.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';

/** Runs `copy`, which adds each new volume to `created`. If it fails, those volumes are deleted again. */
export function runAsCloneTask(
  process: Process,
  { tool, task }: GuestKind,
  id: string,
  copy: (worker: Process, created: VolumeId[]) => ProgramRun,
): ProgramRun {
  return runAsTask(process, { tool, type: `${task}clone`, id }, function* (worker) {
    const created: VolumeId[] = [];
    try {
      return yield* prefixError('clone failed', copy(worker, created));
    } catch (error) {
      for (const volume of created) freeVolume(worker.ctx, worker.host, volume);
      throw error;
    }
  });
}
