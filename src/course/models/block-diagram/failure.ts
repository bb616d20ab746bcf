/** Whether a diagram still works while some of its blocks or groups have failed. */
import type { Diagram } from '#availability/diagram.ts';

export function isWorking(node: Diagram, failedIds: readonly string[]): boolean {
  if (failedIds.includes(node.id)) return false;
  if (node.kind === 'block') return true;
  const working = node.members.filter((member) => isWorking(member, failedIds)).length;
  return working >= (node.kind === 'series' ? node.members.length : node.required);
}
