/** The capacity calculator's live summary: the pool's layout, usable capacity and fault tolerance. */

import { effectiveBytes } from '#course/models/capacity-calculator/capacity.ts';
import type { CapacityView } from '#course/models/capacity-calculator/model.ts';
import type { Design } from '#course/models/pool-setup/design.ts';
import { kindOf } from '#course/models/pool-setup/edit.ts';
import { decimalText, type Lang } from '../../../authoring.ts';
import { purposeName } from '../pool-setup/purpose-text.ts';
import { setupTexts } from '../pool-setup/texts.ts';
import { failuresText } from './labels.ts';
import { refusalText } from './refusal-text.ts';
import { capacityTexts } from './texts.ts';

/** Describes the pool's vdevs, as in `3 × mirror of 2 disks and raidz1 of 3 disks`. */
export function describeVdevs(lang: Lang, vdevs: Design['vdevs']): string {
  const text = capacityTexts(lang);
  const counted = new Map<string, number>();
  for (const vdev of vdevs) {
    if (vdev.purpose) {
      counted.set(purposeName(lang, vdev.purpose), 0);
      continue;
    }
    if (vdev.layout.type === 'disk') {
      counted.set(text.plural('stripeOf', vdev.disks.length), 0);
      continue;
    }
    const values = {
      kind: setupTexts(lang)(`kind.${kindOf(vdev)}`),
      disks: text.plural('disks', vdev.disks.length),
    };
    const name = text('group', values);
    counted.set(name, (counted.get(name) ?? 0) + 1);
  }
  const parts = [...counted].map(([name, count]) => (count > 1 ? `${count} × ${name}` : name));
  const [last = '', ...before] = parts.reverse();
  return before.length === 0 ? last : `${before.reverse().join(', ')} ${text('and')} ${last}`;
}

export function summaryText(lang: Lang, design: Design, view: CapacityView): string {
  const text = capacityTexts(lang);
  if (view.kind === 'empty') return text('emptyPool');
  if (view.kind === 'impossible') {
    const reasons = [...new Set(view.problems.impossible.map(({ refusal }) => refusalText(lang, refusal)))];
    return text('happened.impossible', { reason: reasons.join(' ') });
  }
  const { capacity, survival } = view;
  return text('happened', {
    vdevs: describeVdevs(lang, design.vdevs),
    usable: decimalText(effectiveBytes(capacity), lang),
    failures: failuresText(lang, survival),
  });
}
