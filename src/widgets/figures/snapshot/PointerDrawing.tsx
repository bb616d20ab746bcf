/** The shop, the list of its disk's blocks, the pool, and a snapshot's list below it. Arrows lead from the lists to blocks. */
import { spaceOf } from '#course/models/storage/shared-blocks.ts';
import {
  Block,
  type BlockState,
  between,
  Customer,
  eased,
  type FrameInput,
  Label,
  type Layout,
  mix,
  Order,
  Shop,
  WIDTHS,
} from '../authoring.ts';
import { ENTRIES, isIn, NEW_ORDER, ORDERS, SLOTS, type Slot, type Story, SWITCHING_S } from './story.ts';
import { snapshotTexts } from './texts.ts';

const ROWS = { disk: 76, pool: 194, snapshot: 256 } as const;
const LIST_HEIGHT = 54;
const PITCH = { wide: { entry: 156, slot: 66 }, narrow: { entry: 104, slot: 44 } } as const;
const STATES = { first: 'stored', ordered: 'new', encrypted: 'damaged' } as const;

export const entryX = (layout: Layout, entry: number): number =>
  WIDTHS[layout] / 2 + (entry - 1) * PITCH[layout].entry;
const slotX = (layout: Layout, slot: number): number =>
  WIDTHS[layout] / 2 + (slot - (SLOTS.length - 1) / 2) * PITCH[layout].slot;

/** A box across the picture, as wide as the lists. */
function Panel({ layout, y }: { readonly layout: Layout; readonly y: number }) {
  const box = { x: entryX(layout, -0.5) - 2, y, width: 3 * PITCH[layout].entry + 4, height: LIST_HEIGHT };
  return <rect {...box} rx={8} fill="var(--panel)" stroke="var(--metal)" stroke-width={1.5} />;
}

interface ListProps {
  readonly input: FrameInput;
  readonly row: 'disk' | 'snapshot';
  readonly title: string;
  /** The slot that each entry points to, which is a fraction while its arrow swings. */
  readonly targetOf: (entry: number) => number;
}

function List({ input: { lang, layout }, row, title, targetOf }: ListProps) {
  const top = ROWS[row];
  const side = row === 'disk' ? -1 : 1;
  const [from, to] = [row === 'disk' ? top + LIST_HEIGHT : top, ROWS.pool + side * 19];
  const arrows = ENTRIES.map((_, entry) => {
    const [start, x] = [entryX(layout, entry), slotX(layout, targetOf(entry))];
    return `M${start} ${from}C${start} ${mix(from, to, 0.6)} ${x} ${mix(from, to, 0.2)} ${x} ${to}m-5 ${side * 6}l5 ${side * -6}l5 ${side * 6}`;
  });
  return (
    <>
      <path d={arrows.join('')} fill="none" stroke="var(--cable)" stroke-width={2} />
      <Panel layout={layout} y={top} />
      <Label x={entryX(layout, 1)} y={top + (row === 'disk' ? 20 : 44)} isBold>
        {title}
      </Label>
      {ENTRIES.map((name, entry) => (
        <Label key={name} x={entryX(layout, entry)} y={top + (row === 'disk' ? 44 : 20)}>
          {snapshotTexts(lang)(`entry.${name}`)}
        </Label>
      ))}
    </>
  );
}

const slotOf = (entry: number, births: readonly number[] | undefined): number =>
  SLOTS.findIndex((slot) => slot.entry === entry && isIn(slot, births));

export function PointerDrawing({ input, story }: { readonly input: FrameInput; readonly story: Story }) {
  const { lang, layout, time } = input;
  const text = snapshotTexts(lang);
  const { before, after, pool, written, switched, isCutOff } = story;
  const kept = after.snapshots[0]?.births;
  const isNew = (slot: Slot) => isIn(slot, after.dataset) && !isIn(slot, before.dataset) && !isIn(slot, kept);
  const stateOf = (slot: Slot): BlockState => {
    if (isIn(slot, pool.dataset) || (isNew(slot) && !isCutOff)) return STATES[slot.version];
    return isIn(slot, kept) ? 'old' : 'free';
  };
  const contentOf = ({ entry, version }: Slot): string =>
    text(`content.${version === 'encrypted' ? version : (ENTRIES[entry] ?? 'orders')}`, {
      last: NEW_ORDER - Number(version === 'first'),
    });
  const openIn = ({ dataset }: typeof pool): number =>
    Number(SLOTS[slotOf(ORDERS, dataset)]?.version !== 'encrypted');
  const hasOrder = SLOTS[slotOf(ORDERS, pool.dataset)]?.version !== 'first';
  const block = { width: PITCH[layout].slot - 4, height: 32 };
  const shopX = entryX(layout, 0) - 12;
  return (
    <>
      <Shop x={shopX} y={4} open={mix(openIn(before), openIn(after), switched)} />
      <Customer x={shopX + 58} y={58} state={openIn(pool) ? 'shopping' : 'turnedAway'} />
      {time >= story.storedAt + SWITCHING_S && (
        <Order x={shopX + 86} y={56} number={NEW_ORDER} state={hasOrder ? 'receipt' : 'conflicting'} />
      )}
      <Panel layout={layout} y={ROWS.pool - LIST_HEIGHT / 2} />
      <Label x={slotX(layout, 4)} y={ROWS.pool + 44} colour="muted">
        {text('pool')}
      </Label>
      {SLOTS.map((slot, at) => {
        const state = isNew(slot) && written < 1 ? 'free' : stateOf(slot);
        return (
          <Block key={at} x={slotX(layout, at)} y={ROWS.pool} {...block} state={state}>
            {state === 'free' ? text('free') : contentOf(slot)}
          </Block>
        );
      })}
      <List
        input={input}
        row="disk"
        title={text('disk')}
        targetOf={(entry) => mix(slotOf(entry, before.dataset), slotOf(entry, after.dataset), switched)}
      />
      {kept && (
        <g opacity={eased(time, story.takenAt, 0.6)}>
          <List
            input={input}
            row="snapshot"
            title={text.plural('snapshot', spaceOf(pool).bySnapshots)}
            targetOf={(entry) => slotOf(entry, kept)}
          />
        </g>
      )}
      {SLOTS.map((slot, at) => {
        if (!isNew(slot) || written === 1) return null;
        const place = between({ x: shopX, y: 50 }, { x: slotX(layout, at), y: ROWS.pool }, written);
        return (
          <Block key={at} {...place} {...block} state={STATES[slot.version]}>
            {contentOf(slot)}
          </Block>
        );
      })}
    </>
  );
}
