/** Ceph with three nodes. The reader switches off one and then another, and after each a customer orders. */
import { Power } from 'lucide-preact';
import { hostsOf, POOL_SIZE } from '#course/models/architecture/ceph-model.ts';
import { CEPH_LAYOUT, type CephCopies, cephWithout } from '../architecture/copies.ts';
import { COMPACT, RowNode, type Shape, shopOf } from '../architecture/Row.tsx';
import {
  Badge,
  type Figure,
  type Frame,
  type FrameInput,
  type Layout,
  liveFigureTexts,
  momentAt,
  nextOf,
  textsOfFigure,
} from '../authoring.ts';
import { confirmationTime, networkY, Purchase, rowAt, STEPS, StorageNetwork } from './Purchase.tsx';
import { cephTexts } from './texts.ts';

const NODES = hostsOf(CEPH_LAYOUT.nodes);
/** The shop's own node keeps running, so that only the number of copies changes. */
const VICTIMS = ['PMX3', 'PMX2'] as const;
const HEALTHY = cephWithout([]);
/** Ceph after each number of failures. Stage 0 has stored order 1, and each later one gets the next order. */
const STAGES = [HEALTHY, ...VICTIMS.map((_, at) => cephWithout(VICTIMS.slice(0, at + 1)))];

/** The seconds of playback from a failure to the next order. */
const PAUSE_S = 0.8;
/** The reader knows the way of an order from the figure before, so it travels faster here. */
const SPEED = 1.6;

/** It has room for a handle with its label above the disk. */
const TALL: Shape = {
  ...COMPACT,
  height: 146,
  shop: { x: 46, y: 46, scale: 0.55 },
  disk: { ...COMPACT.disk, y: 98 },
};
const ROWS = { wide: rowAt('wide', 6), narrow: { ...rowAt('narrow', 42), shape: TALL } } as const;
const heightOf = (layout: Layout): number => networkY(ROWS[layout]) + 45;

const copiesIn = ({ holders }: CephCopies): readonly number[] =>
  NODES.flatMap((name, place) => (place > 0 && holders.includes(name) ? [place] : []));

/** How far an order gets, in the seconds of a purchase. Without a writable disk, it stays in the shop. */
const endOf = (ceph: CephCopies): number =>
  ceph.isWritable ? confirmationTime(copiesIn(ceph)) : STEPS.atShop;

interface Props {
  readonly input: FrameInput;
  readonly ceph: CephCopies;
  /** The seconds of the latest purchase. */
  readonly age: number;
}

function FailureDrawing({ input: { lang, layout }, ceph, age }: Props) {
  const text = cephTexts(lang);
  const row = ROWS[layout];
  const stage = ceph.failed.length;
  const count = ceph.holders.length;
  const isOver = age >= endOf(ceph);
  const isStuck = isOver && !ceph.isWritable;
  const ordersOn = (name: string, place: number) =>
    STAGES.slice(0, stage + 1).map(({ holders, isWritable }, at) => {
      const hasArrived = at < stage || age >= (place === 0 ? STEPS.onDisk : STEPS.copied);
      return isWritable && hasArrived && holders.includes(name) ? 'stored' : undefined;
    });
  const outcome = isStuck
    ? ({ status: text('customer.stuck'), tone: 'blocked' } as const)
    : ({ status: text.plural('customer.confirmed', count), tone: 'healthy' } as const);
  const writableTone = count < POOL_SIZE ? 'degraded' : 'healthy';
  const runningState = isStuck ? 'blocked' : 'on';
  return (
    <>
      <StorageNetwork row={row} />
      {NODES.map((name, place) => (
        <RowNode
          key={name}
          row={row}
          place={place}
          name={name}
          state={ceph.failed.includes(name) ? 'off' : runningState}
          shop={place === 0 ? { open: 1, tone: isStuck ? 'blocked' : undefined } : undefined}
          orders={ordersOn(name, place)}
        />
      ))}
      <Badge
        x={(row.left + row.right) / 2}
        y={networkY(row) + 30}
        tone={ceph.isWritable ? writableTone : 'blocked'}
      >
        {text('copies', { count, size: POOL_SIZE, minimum: CEPH_LAYOUT.minSize })}
      </Badge>
      <Purchase
        layout={layout}
        row={row}
        number={stage + 1}
        age={Math.min(age, endOf(ceph))}
        copies={ceph.isWritable ? copiesIn(ceph) : []}
        {...(isOver ? outcome : { status: text('customer.waits'), tone: 'degraded' })}
      />
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time, actions } = input;
  const text = cephTexts(lang);
  const ceph = STAGES[actions.length] ?? HEALTHY;
  const ordered = (actions.at(-1)?.at ?? Number.NEGATIVE_INFINITY) + PAUSE_S;
  const age = (time - ordered) * SPEED;
  const end = ordered + endOf(ceph) / SPEED + 0.1;
  const isOver = time >= end;
  const outcome = ceph.isWritable ? 'degraded' : 'stopped';
  const afterFailure = isOver ? outcome : 'ordering';
  const phase = ceph === HEALTHY ? 'healthy' : afterFailure;
  const values = { count: ceph.holders.length, minimum: CEPH_LAYOUT.minSize, node: ceph.failed.at(-1) ?? '' };
  const next = VICTIMS[actions.length];
  const powerSwitch = next && {
    action: next,
    id: 'power',
    x: shopOf(ROWS[layout], NODES.indexOf(next)).x,
    y: ROWS[layout].top + 53,
    icon: Power,
    name: liveFigureTexts(lang)('switchOff.name', { name: next }),
    label: liveFigureTexts(lang)('switchOff'),
  };
  return {
    picture: <FailureDrawing input={input} ceph={ceph} age={age} />,
    result: text(`failure.${phase}.result`, values),
    detail: text(`failure.${phase}.detail`, values),
    handles: powerSwitch && isOver ? [powerSwitch] : [],
    nextStop: nextOf(time, [end]),
  };
}

const FAILED = [momentAt(6, { PMX3: 0 }), momentAt(9, { PMX3: 0, PMX2: 6 })];

export const FAILURE: Figure = {
  texts: textsOfFigure(cephTexts, 'failure'),
  heights: { wide: heightOf('wide'), narrow: heightOf('narrow') },
  frame,
  stills: FAILED,
  states: [momentAt(0), ...FAILED],
};
