/**
 * Finds extra repairs for a step's repair button. A learner may have cut off a node in the cluster picture instead of
 * with the step's button, and that must be undone too.
 */

import type { Fault } from '#simulator/hardware/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { formatFault } from '../script/directives.ts';
import type { Exercise } from './exercise.ts';

function inverseOf(fault: Fault): Fault | undefined {
  if (fault.kind === 'unplug') return { ...fault, kind: 'plug' };
  if (fault.kind === 'switch-off') return { ...fault, kind: 'switch-on' };
  if (fault.kind === 'feed-off') return { ...fault, kind: 'feed-on' };
  return fault.kind === 'cut-path' ? { ...fault, kind: 'restore-path' } : undefined;
}

/**
 * Returns the repairs to apply along with `button`, the repair that the clicked button performs. Faults that one of
 * the lab's own buttons injects are skipped, because the lab's steps handle them.
 */
export function repairsFor(button: Fault, { steps }: Exercise, inputs: readonly Input[]): Fault[] {
  if (button.kind !== 'heal' && button.kind !== 'power-on') return [];
  const planned = steps.flatMap(({ buttons }) => buttons.map(({ fault }) => formatFault(fault)));
  const repairs = new Map<string, Fault>();
  for (const input of inputs) {
    if (input.kind !== 'hardware.fault') continue;
    const faultText = formatFault(input.fault);
    const inverse = inverseOf(input.fault);
    repairs.delete(faultText);
    if (inverse && !planned.includes(faultText)) repairs.set(formatFault(inverse), inverse);
  }
  return [...repairs.values()];
}
