/** The list of HA resources. */
import { type Box, HaMark, Label, type Point, useLang } from '../authoring.ts';
import { haTexts } from './texts.ts';

export const LIST_HEIGHT = 70;

/** Where the list's only row begins. */
export const rowStartOf = ({ x, y }: Box): Point => ({ x: x + 28, y: y + 47 });

interface Props {
  readonly box: Box;
  /** The node that the shop belongs to. Undefined while the shop is not on the list. */
  readonly node: string | undefined;
  /** Leaves the empty row to a handle. */
  readonly isOffered: boolean;
}

export function ResourceList({ box, node, isOffered }: Props) {
  const text = haTexts(useLang());
  const row = rowStartOf(box);
  const right = box.x + box.width - 12;
  return (
    <>
      <rect {...box} rx={6} fill="var(--panel)" stroke="var(--line-strong)" />
      <path d={`M${box.x} ${box.y + 24}h${box.width}`} stroke="var(--line)" />
      <Label x={box.x + 12} y={box.y + 17} anchor="start" isBold>
        {text('list')}
      </Label>
      {node && (
        <>
          <HaMark {...row} />
          <Label x={row.x + 24} y={row.y + 5} anchor="start">
            {text('list.shop')}
          </Label>
          <Label x={right} y={row.y + 5} anchor="end">
            {text('list.node', { node })}
          </Label>
        </>
      )}
      {!node && !isOffered && (
        <Label x={box.x + 12} y={row.y + 5} anchor="start" colour="muted">
          {text('list.empty')}
        </Label>
      )}
    </>
  );
}
