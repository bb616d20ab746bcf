/** `qm unlock` and `pct unlock`: remove the lock from a guest's configuration. */

import type { GuestKind } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { guestWord, requireGuest, vmidArgument, writeGuest } from './guest-helpers.ts';

function* unlock(process: Process, kind: GuestKind, vmid: string): ProgramRun {
  yield* awaitLock(process, configLock(kind, vmid));
  yield* waitForDelivery(process.ctx, process.host);
  const { lock: _, ...config } = requireGuest(process, kind, vmid);
  writeGuest(process, kind, vmid, config);
  return 0;
}

/** Declares `unlock`, which removes a lock left by an interrupted operation. */
export function unlockCommand(kind: GuestKind): CommandDeclaration {
  return {
    words: ['unlock'],
    implementedBy: `PVE::CLI::${kind.tool}`,
    arguments: [vmidArgument(kind)],
    options: [],
    description: `Remove the lock from a ${guestWord(kind)}, for example after an interrupted backup.`,
    run: (process, { text: { vmid = '' } }) => catchPveError(process, () => unlock(process, kind, vmid)),
  };
}
