/** The block of the RAID and checksum figures: one byte that holds the price of an item. */
import { bitOf, flipBit } from '#course/models/storage/block-checksum.ts';
import type { Lang, Moment } from '../authoring.ts';
import { mirrorTexts } from './texts.ts';

export const WRITTEN = String.fromCharCode(49);
/** The two highest bits stay hidden, so that each of the others has room for a finger on a phone. */
export const SHOWN_BITS = [2, 3, 4, 5, 6, 7] as const;
/** The flip of the lessons' example, which turns €49 into €17. */
export const EXAMPLE_FLIP = 'flip-2';

export const flipAction = (bit: number): string => `flip-${bit}`;

export const isFlipped = (content: string, bit: number): boolean =>
  bitOf(content, bit) !== bitOf(WRITTEN, bit);

export const priceText = (content: string, lang: Lang): string =>
  mirrorTexts(lang)('euros', { value: content.charCodeAt(0) });

export interface Flip {
  /** What disk 1 holds after the flip. */
  readonly content: string;
  readonly at: number;
}

export const NO_FLIP: Flip = { content: WRITTEN, at: Number.POSITIVE_INFINITY };

/** The reader's flips, in order. Each one damages a correct copy. */
export function flipsIn({ actions }: Moment): Flip[] {
  return actions.flatMap(({ name, at }) => {
    const bit = SHOWN_BITS.find((one) => flipAction(one) === name);
    return bit === undefined ? [] : { content: flipBit(WRITTEN, bit), at };
  });
}
