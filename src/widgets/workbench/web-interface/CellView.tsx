/** A value in a table: its bar, its sign, its words; some open a window. */
import { MarkSign } from './MarkSign.tsx';
import type { Cell, Order, Value } from './panel.ts';
import { ShareBar } from './ShareBar.tsx';
import type { ClusterViewTexts } from './texts.ts';

interface Props {
  readonly text: ClusterViewTexts;
  readonly cell: Cell;
  readonly onOrder: (order: Order) => void;
}

export function CellView({ text, cell, onOrder }: Props) {
  const { text: words, mark, share, order }: Value = typeof cell === 'string' ? { text: cell } : cell;
  return (
    <>
      {share === undefined ? null : <ShareBar share={share} />}
      {mark ? <MarkSign text={text} mark={mark} word={words} /> : null}
      {order ? (
        <button type="button" class="button-link" onClick={() => onOrder(order)}>
          {words}
        </button>
      ) : (
        words
      )}
    </>
  );
}
