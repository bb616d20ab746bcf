/** Copy-on-write: a change goes to free space, and then the disk's list points to it. A snapshot keeps the old block. */
import { Camera, Check, ZapOff } from 'lucide-preact';
import { applyToPool, type BlockPool, spaceOf } from '../../../course/models/storage/shared-blocks.ts';
import { Block, type BlockState } from '../../ui/drawings/cast/Block.tsx';
import { between, mix } from '../../ui/drawings/cast/geometry.ts';
import { Badge, Label } from '../../ui/drawings/cast/Label.tsx';
import {
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  type Moment,
  WIDTHS,
} from '../../ui/live-figure/figure.ts';
import { textsOfFigure } from '../../ui/live-figure/texts.ts';
import { eased, momentAt, nextOf, timeOf } from '../../ui/live-figure/time.ts';
import { snapshotTexts } from './texts.ts';
import { BLOCKS, changeHandle, changeOf, newName, START } from './versions.ts';

const WRITING_S = 1.2;
const SWITCHING_S = 1.2;
const ROWS = { disk: 4, pool: 150, snapshot: 226 } as const;
const LIST_HEIGHT = 66;
const SLOTS = 2 * BLOCKS.length;

interface Change {
  readonly name: string;
  readonly at: number;
  /** When the list turns to the new block. Never, if the power fails first. */
  readonly switchAt: number;
  readonly isCutOff: boolean;
}

/** With `waits`, each change stops after its first half, until the reader finishes it or cuts the power. */
function changesIn({ actions }: Moment, waits: boolean): Change[] {
  return actions.flatMap(({ name, at }, index) => {
    if (!BLOCKS.includes(name)) return [];
    const next = actions[index + 1];
    const finishedAt = next?.name === 'finish' ? next.at : Number.POSITIVE_INFINITY;
    return { name, at, switchAt: waits ? finishedAt : at + WRITING_S, isCutOff: next?.name === 'cut' };
  });
}

interface ListProps {
  readonly middle: number;
  readonly pitch: number;
  readonly row: 'disk' | 'snapshot';
  readonly title: string;
  /** The place in the pool that each entry points to. */
  readonly targets: readonly number[];
  readonly opacity?: number;
}

const entryX = (middle: number, pitch: number, at: number): number => middle + (at - 1) * pitch - 16;

/** A list of three entries, each with an arrow to a block. The disk's stands above the pool, the snapshot's below it. */
function List({ middle, pitch, row, title, targets, opacity = 1 }: ListProps) {
  const top = ROWS[row];
  const side = row === 'disk' ? -1 : 1;
  const [from, to] = [row === 'disk' ? top + LIST_HEIGHT : top, ROWS.pool + side * 20];
  const arrows = targets.map((x, at) => {
    const start = entryX(middle, pitch, at);
    return `M${start} ${from}C${start} ${mix(from, to, 0.6)} ${x} ${mix(from, to, 0.2)} ${x} ${to}m-5 ${side * 6}l5 ${side * -6}l5 ${side * 6}`;
  });
  return (
    <g opacity={opacity}>
      <path d={arrows.join('')} fill="none" stroke="var(--cable)" stroke-width={2} />
      <rect
        x={middle - 1.5 * pitch}
        y={top}
        width={3 * pitch}
        height={LIST_HEIGHT}
        rx={8}
        fill="var(--panel)"
        stroke="var(--metal)"
        stroke-width={1.5}
      />
      <Label x={middle} y={top + (row === 'disk' ? 19 : 55)} isBold>
        {title}
      </Label>
      {BLOCKS.map((name, at) => (
        <Label key={name} x={entryX(middle, pitch, at)} y={top + (row === 'disk' ? 51 : 23)} size={17} isBold>
          {name}
        </Label>
      ))}
    </g>
  );
}

function frame(input: FrameInput, hasSnapshot: boolean): Frame {
  const { lang, layout, time } = input;
  const text = snapshotTexts(lang);
  const middle = WIDTHS[layout] / 2;
  const [pitch, slotPitch] = layout === 'wide' ? [104, 72] : [92, 51];
  const slotX = (slot: number): number => middle + (slot - (SLOTS - 1) / 2) * slotPitch;
  const changes = changesIn(input, !hasSnapshot);
  const takenAt = timeOf(input, 'snapshot');
  const isTaken = time >= takenAt;
  const last = changes.at(-1);
  const switched = (change: Change | undefined): number =>
    change ? eased(time, change.switchAt, SWITCHING_S) : 0;
  const done = changes.filter((change) => switched(change) === 1);
  const before: BlockPool = isTaken ? applyToPool(START, ['snapshot']) : START;
  const space = spaceOf(done.map(({ name }) => changeOf(name)).reduce(applyToPool, before));
  const oldState: BlockState = space.bySnapshots > 0 ? 'old' : 'free';

  const isPending = last !== undefined && !last.isCutOff && switched(last) < 1;
  const isWaiting = isPending && time >= last.at + WRITING_S && !Number.isFinite(last.switchAt);
  const phaseOf = () => {
    if (!last) return isTaken ? 'taken' : 'before';
    if (last.isCutOff) return 'cutOff';
    if (isPending) return 'written';
    return oldState === 'old' ? 'kept' : 'freed';
  };
  const phase = phaseOf();
  const values = {
    name: last?.name ?? '',
    newName: newName(last?.name ?? ''),
    total: space.total + Number(isPending),
  };
  const choice = (action: 'finish' | 'cut' | 'snapshot', offset: number, icon: Handle['icon']): Handle => {
    const label = text(`choice.${action}`);
    return { action, x: middle + offset, y: 220, icon, label, name: label };
  };
  const handlesOf = (): Handle[] => {
    if (isWaiting) return [choice('finish', -76, Check), choice('cut', 76, ZapOff)];
    if (hasSnapshot && !isTaken) return [choice('snapshot', 0, Camera)];
    if (isPending || phase === 'cutOff') return [];
    return BLOCKS.flatMap((name, at) =>
      done.some((change) => change.name === name)
        ? []
        : changeHandle(name, { x: entryX(middle, pitch, at) + 36, y: 49 }, lang),
    );
  };
  const slotOf = (name: string): number =>
    BLOCKS.length + changes.findIndex((change) => change.name === name);
  const targets = BLOCKS.map((name, at) =>
    mix(slotX(at), slotX(slotOf(name)), switched(changes.find((change) => change.name === name))),
  );
  const block = { width: slotPitch - 8, height: 34 };
  const lists = { middle, pitch };
  return {
    picture: (
      <>
        <rect
          x={slotX(-0.6)}
          y={ROWS.pool - 26}
          width={(SLOTS + 0.2) * slotPitch}
          height={52}
          rx={8}
          fill="var(--panel)"
          stroke="var(--line-strong)"
        />
        <Label x={slotX(SLOTS - 0.4)} y={ROWS.pool + 44} anchor="end" colour="muted">
          {text('pool', values)}
        </Label>
        {Array.from({ length: SLOTS }, (_, slot) => {
          const name = BLOCKS[slot];
          const isReplaced = done.some((change) => change.name === name);
          const change = changes[slot - BLOCKS.length];
          if (change && !change.isCutOff && time >= change.at + WRITING_S) return null;
          const stored = isReplaced ? oldState : 'stored';
          const state = name === undefined ? 'free' : stored;
          const leftOver = change?.isCutOff ? newName(change.name) : text('free');
          return (
            <Block
              key={slot}
              x={slotX(slot)}
              y={ROWS.pool}
              {...block}
              size={state === 'free' ? 14 : 17}
              state={state}
            >
              {name === undefined || state === 'free' ? leftOver : name}
            </Block>
          );
        })}
        <List {...lists} row="disk" title={text('disk')} targets={targets} />
        {phase === 'cutOff' && (
          <Badge x={middle} y={226} tone="degraded">
            {text('powerCut')}
          </Badge>
        )}
        {isTaken && (
          <List
            {...lists}
            row="snapshot"
            title={text.plural('snapshot', space.bySnapshots)}
            targets={BLOCKS.map((_, at) => slotX(at))}
            opacity={eased(time, takenAt, 0.6)}
          />
        )}
        {changes
          .filter(({ isCutOff }) => !isCutOff)
          .map(({ name, at }) => {
            const from = { x: entryX(middle, pitch, BLOCKS.indexOf(name)), y: 49 };
            const to = { x: slotX(slotOf(name)), y: ROWS.pool };
            return (
              <Block
                key={name}
                {...between(from, to, eased(time, at, WRITING_S))}
                {...block}
                size={17}
                state="new"
              >
                {newName(name)}
              </Block>
            );
          })}
      </>
    ),
    result: text(`${phase}.result`, values),
    detail: text(`${phase}.detail`, values),
    handles: handlesOf(),
    nextStop: nextOf(time, [
      takenAt + 0.6,
      ...(last ? [last.at + WRITING_S, last.switchAt + SWITCHING_S] : []),
    ]),
  };
}

const FINISHED = momentAt(4, { B: 0, finish: 2 });

export const COPY_ON_WRITE: Figure = {
  texts: textsOfFigure(snapshotTexts, 'write'),
  heights: { wide: 268, narrow: 268 },
  frame: (input) => frame(input, false),
  stills: [momentAt(2, { B: 0 }), FINISHED],
  states: [momentAt(0), FINISHED],
};

export const SNAPSHOT: Figure = {
  texts: textsOfFigure(snapshotTexts, 'keep'),
  heights: { wide: 298, narrow: 298 },
  frame: (input) => frame(input, true),
  stills: [momentAt(1, { snapshot: 0 }), momentAt(4, { snapshot: 0, B: 1 })],
};
