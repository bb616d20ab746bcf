/** A table cell's value, with its usage bar or status icon. */
import { MarkIcon } from '../MarkIcon.tsx';
import type { Cell } from '../panel.ts';
import { ShareBar } from './ShareBar.tsx';

export function CellView({ cell }: { readonly cell: Cell }) {
  if (typeof cell === 'string') return <>{cell}</>;
  const { text, mark, share } = cell;
  const content = (
    <>
      {mark ? <MarkIcon mark={mark} isNamed={text === ''} /> : null}
      {text}
    </>
  );
  return share === undefined ? content : <ShareBar share={share}>{content}</ShareBar>;
}
