/**
 * Computes the answer to the block diagram editor's prediction question: which device in the example chain (blocks in
 * series) is most worth duplicating?
 */
import { addInParallel } from '#course/models/block-diagram/edit.ts';
import { buildDiagramView } from '#course/models/block-diagram/model.ts';
import { writeDiagram } from '#course/models/block-diagram/notation.ts';
import type { Group } from '#course/models/block-diagram/tree.ts';

/** The first three blocks of the chain, in order. */
export const DEVICES = ['ups', 'switch', 'server'] as const;

/** Returns, for each device, the hours of annual downtime saved by duplicating it. */
export function savings(chain: Group): readonly number[] {
  const before = buildDiagramView(chain).downtimeHours;
  return chain.members
    .slice(0, DEVICES.length)
    .map(({ id }) => before - buildDiagramView(addInParallel(chain, id)).downtimeHours);
}

/**
 * Returns the device whose duplication saves the most downtime. Undefined until the reader has duplicated one of the
 * devices and changed nothing else.
 */
export function bestDevice(chain: Group, now: Group) {
  const singleDuplications = chain.members
    .slice(0, DEVICES.length)
    .map(({ id }) => writeDiagram(addInParallel(chain, id)));
  if (!singleDuplications.includes(writeDiagram(now))) return undefined;
  const saved = savings(chain);
  return DEVICES[saved.indexOf(Math.max(...saved))];
}
