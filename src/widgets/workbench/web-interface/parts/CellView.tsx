/** A table cell's value, with its usage bar or status icon. */
import { MarkIcon } from '../MarkIcon.tsx';
import type { Cell } from '../panel.ts';
import { ShareBar } from './ShareBar.tsx';

export function CellView({ cell }: { readonly cell: Cell }) {
  if (typeof cell === 'string') return <>{cell}</>;
  const { text, mark, label, share } = cell;
  const content = (
    <>
      {mark ? <MarkIcon mark={mark} isNamed={text === '' && !label} /> : null}
      {label ? <span aria-hidden="true">{text}</span> : text}
      {label ? <span class="sr-only">{label}</span> : null}
    </>
  );
  return share === undefined ? content : <ShareBar share={share}>{content}</ShareBar>;
}
