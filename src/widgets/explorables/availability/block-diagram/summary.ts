/** The block builder's live summary: the selection, the availability and the block most worth improving. */
import { formatHours } from '#availability/notation/duration.ts';
import { formatAvailability } from '#availability/notation/percent.ts';
import type { BlockDiagramView } from '#course/models/block-diagram/model.ts';
import { findNode, type Group, nameOf, positionOf } from '#course/models/block-diagram/tree.ts';
import type { Lang } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';

/** Describes the selected node's position, so that screen readers announce a move. */
export function selectionText(lang: Lang, root: Group, id: string): string {
  const node = findNode(root, id);
  const place = positionOf(root, id);
  if (!node || !place) return '';
  return blockDiagramTexts(lang)('happenedSelected', {
    name: nameOf(node),
    place: place.index + 1,
    count: place.parent.members.length,
  });
}

export function summaryText(lang: Lang, view: BlockDiagramView): string {
  const text = blockDiagramTexts(lang);
  const whole = text('happened', {
    availability: formatAvailability(view.result.unavailability, lang),
    downtime: formatHours(view.downtimeHours, lang),
  });
  if (!view.best) return whole;
  const saved = formatHours(view.best.savedIfHalvedHours, lang);
  return `${whole} ${text('happenedBest', { name: view.best.block.name, saved })}`;
}
