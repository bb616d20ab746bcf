/** Describes a redundant group's rule: how many of its members must work, and the common-cause share β. */
import type { Redundant } from '#availability/diagram.ts';
import { formatPercent } from '#availability/notation/percent.ts';
import type { Lang } from '../../../authoring.ts';
import { blockDiagramTexts } from './texts.ts';

export function groupRule({ required, beta, members }: Redundant, lang: Lang): string {
  const text = blockDiagramTexts(lang);
  const count = members.length;
  const rule = required === 1 ? text('parallelOf', { count }) : text('kOfN', { required, count });
  return beta === 0 ? rule : `${rule}, ${text('commonCause', { beta: formatPercent(beta, lang) })}`;
}
