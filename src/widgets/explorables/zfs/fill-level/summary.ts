/** The live summary of the pool's capacity, fragmentation and available space. */

import type { FillView } from '#course/models/fill-level/model.ts';
import { binaryText, type Lang } from '../../../authoring.ts';
import { fillTexts } from './texts.ts';

export function summaryText(lang: Lang, view: FillView): string {
  const text = fillTexts(lang);
  const { capacity, fragmentation, bySize, metaslabs, availableBytes, snapshotBytes } = view;
  const available = binaryText(availableBytes, lang);
  const state = text(view.isFull ? 'happenedFull' : 'happened', {
    capacity,
    fragmentation,
    bySize,
    available,
    all: metaslabs.length,
  });
  if (snapshotBytes === 0) return state;
  return `${state} ${text('happenedHeld', { held: binaryText(snapshotBytes, lang) })}`;
}
