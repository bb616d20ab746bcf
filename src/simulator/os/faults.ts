/** Handles the input `hardware.fault`: hardware faults, killed processes and disk corruption. */

import * as z from 'zod/mini';
import { findDisk } from '../hardware/disks.ts';
import { applyFault, faultSchema, RefusedFault, validateHardwareFault } from '../hardware/faults.ts';
import type { Fault } from '../hardware/types.ts';
import type { Context } from '../kernel/types.ts';
import { diskKey, emitOverwritten } from './disks/block-devices.ts';
import type { OsWorld } from './types.ts';
import { unitName } from './unit-table.ts';
import { killUnit, unitState } from './units.ts';

const MIB = 2 ** 20;

/** The payload of the input `hardware.fault`. */
export const faultInputSchema = z.lazy(() => z.object({ fault: faultSchema }));

/** Returns an error message if the fault cannot be injected now. Buttons use it before sending the input. */
export function faultRefusal(world: OsWorld, fault: Fault): string | undefined {
  const refusal = validateHardwareFault(world, fault);
  if (refusal !== undefined || fault.kind !== 'kill-unit') return refusal;
  const state = unitState(world, fault.host, unitName(fault.unit));
  if (!state) return `Host '${fault.host}' has no unit '${fault.unit}'.`;
  return state.pid === undefined ? `Unit '${fault.unit}' does not run on host '${fault.host}'.` : undefined;
}

/** Corrupts a disk range silently. No error is reported until the data is read. */
function corruptDisk(
  ctx: Context<OsWorld>,
  { host, disk: device, fromMib, mib }: Extract<Fault, { kind: 'corrupt-disk' }>,
): void {
  const disk = findDisk(ctx.world, host, device);
  if (!disk) return;
  const from = fromMib * MIB;
  emitOverwritten(ctx, host, { medium: diskKey(disk), startBytes: 0 }, from, from + mib * MIB);
}

/**
 * Injects one fault.
 * @throws RefusedFault if its target does not exist or is not running; nothing is changed then.
 */
export function injectFault(ctx: Context<OsWorld>, fault: Fault): void {
  const refusal = faultRefusal(ctx.world, fault);
  if (refusal !== undefined) throw new RefusedFault(refusal);
  if (fault.kind === 'kill-unit') killUnit(ctx, fault.host, unitName(fault.unit));
  else if (fault.kind === 'corrupt-disk') corruptDisk(ctx, fault);
  else applyFault(ctx, fault);
}
