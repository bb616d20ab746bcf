/** The first bytes of a block, one row per byte. The grid is one tab stop; arrow keys move inside it. */
import { useState } from 'preact/hooks';
import { bitOf } from '#course/models/storage/block-checksum.ts';
import { WRITTEN } from '#course/models/storage/mirrors.ts';
import { indices } from '../../../authoring.ts';
import type { BitFlipTexts } from './texts.ts';

interface Props {
  readonly text: BitFlipTexts;
  readonly label: string;
  readonly content: string;
  /** The content before a repair. */
  readonly found: string;
  readonly onSet: (bit: number, value: number) => void;
}

const MOVES: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -8, ArrowDown: 8 };

/** Replaces spaces and all characters other than printable ASCII with a middle dot. */
export const printable = (content: string): string => content.replace(/[^!-~]/g, '·');

export function BitGrid({ text, label, content, found, onSet }: Props) {
  const [focused, setFocused] = useState(0);
  const move = (event: KeyboardEvent & { readonly currentTarget: HTMLElement }) => {
    const distance = MOVES[event.key];
    if (!distance) return;
    event.preventDefault();
    event.currentTarget.querySelectorAll('button')[focused + distance]?.focus();
  };
  const bitButton = (bit: number) => {
    const value = bitOf(content, bit);
    return (
      <button
        key={bit}
        type="button"
        tabIndex={bit === focused ? 0 : -1}
        aria-label={text('bit', { byte: (bit >> 3) + 1, bit: (bit & 7) + 1, value })}
        data-value={value}
        data-flipped={value !== bitOf(WRITTEN, bit)}
        data-repaired={value !== bitOf(found, bit)}
        onFocus={() => setFocused(bit)}
        onClick={() => onSet(bit, 1 - value)}
      >
        {value}
      </button>
    );
  };
  return (
    <div class="flip-bits" role="toolbar" aria-label={label} onKeyDown={move}>
      {[...printable(content)].map((character, byte) => [
        indices(8).map((at) => bitButton(8 * byte + at)),
        <b key={`byte-${byte}`}>{character}</b>,
      ])}
    </div>
  );
}
