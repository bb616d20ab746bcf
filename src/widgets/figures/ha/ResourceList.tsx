/** The list of HA resources, and the mark that a guest on it carries. */
import type { Lang } from '../../../i18n/language.ts';
import { At, type Placement } from '../../ui/drawings/cast/At.tsx';
import type { Box, Point } from '../../ui/drawings/cast/geometry.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { haTexts } from './texts.ts';

export const LIST_HEIGHT = 70;

/** A shield, 30 by 34 units, centred on the point. */
export function HaMark(place: Placement) {
  return (
    <At {...place}>
      <path
        d="M0-17q7 4 15 4V0q0 12-15 17Q-15 12-15 0v-13q8 0 15-4z"
        fill="var(--metal)"
        stroke="var(--on-metal)"
        stroke-width={1.5}
      />
      <Label x={0} y={4} colour="on-metal" isBold>
        HA
      </Label>
    </At>
  );
}

/** Where the list's only row begins. */
export const rowStartOf = ({ x, y }: Box): Point => ({ x: x + 28, y: y + 47 });

interface Props {
  readonly lang: Lang;
  readonly box: Box;
  /** The node that the shop belongs to. Undefined while the shop is not on the list. */
  readonly node: string | undefined;
  /** Leaves the empty row to a handle. */
  readonly isOffered: boolean;
}

export function ResourceList({ lang, box, node, isOffered }: Props) {
  const text = haTexts(lang);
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
