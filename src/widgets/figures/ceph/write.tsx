/** A dual node above a Ceph cluster. The reader places the same order in both, and then pulls the plug of PMX1. */
import { ShoppingCart, Unplug } from 'lucide-preact';
import { hostsOf } from '#course/models/architecture/ceph-model.ts';
import { REPLICATION_MINUTES } from '#course/models/architecture/mean-times.ts';
import { CEPH_LAYOUT, cephWithout, isReplicated } from '../architecture/copies.ts';
import { DualNodeLinks, type Row, RowNode, restartedShop } from '../architecture/Row.tsx';
import {
  durationText,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  failoverCase,
  type Handle,
  Label,
  linear,
  momentAt,
  nextOf,
  type OrderState,
  phaseAt,
  Stopwatch,
  textsOfFigure,
  timeOf,
} from '../authoring.ts';
import { confirmationTime, Purchase, rowAt, STEPS, StorageNetwork } from './Purchase.tsx';
import { cephTexts } from './texts.ts';

/** The new order, and when it arrives in seconds after a replication run. PMX1 fails right after it. */
const ORDER = { number: 3, atS: 60 } as const;
/** The seconds of playback from the failure until the shop is open on PMX2. */
const FAILOVER_S = 4;

const { holders } = cephWithout([]);

/** The nodes beside PMX1, and whether each gets the order before the shop confirms it. */
const OTHERS = {
  zfs: [{ name: 'PMX2', place: 2, getsCopy: isReplicated(ORDER.atS, ORDER.atS) }],
  ceph: hostsOf(CEPH_LAYOUT.nodes)
    .map((name, place) => ({ name, place, getsCopy: holders.includes(name) }))
    .slice(1),
} as const;
type Storage = keyof typeof OTHERS;

const copiesIn = (storage: Storage): readonly number[] =>
  OTHERS[storage].filter(({ getsCopy }) => getsCopy).map(({ place }) => place);

const CONFIRMED = { zfs: confirmationTime(copiesIn('zfs')), ceph: confirmationTime(copiesIn('ceph')) };
/** The dual node has confirmed, while Ceph's copies are still on the network. */
const COPIES_UNDER_WAY = CONFIRMED.zfs + 0.3;
const BOTH_CONFIRMED = CONFIRMED.ceph + 0.1;
const BOTH_REOPENED = FAILOVER_S + 0.1;

/** The handle, and later the stopwatch, stand in the `middle`. `network` is the place of the network's name. */
const LAYOUTS = {
  wide: {
    zfs: rowAt('wide', 2),
    middle: { x: 230, y: 173 },
    ceph: rowAt('wide', 200),
    network: { x: 136, y: 366 },
  },
  narrow: {
    zfs: rowAt('narrow', 60),
    middle: { x: 50, y: 206 },
    ceph: rowAt('narrow', 290),
    network: { x: 160, y: 456 },
  },
} as const;

interface Story {
  readonly input: FrameInput;
  /** The seconds of playback since the order, and since the failure. */
  readonly ordered: number;
  readonly failed: number;
}

const realSeconds = ({ input, failed }: Story): number =>
  linear(failed, 0, FAILOVER_S) * failoverCase(input.timeouts).openS;

function customerStatus({ input, ordered, failed }: Story, storage: Storage) {
  const text = cephTexts(input.lang);
  const count = copiesIn(storage).length + 1;
  if (ordered < 0) return { status: text('customer.ready') };
  if (ordered < CONFIRMED[storage]) return { status: text('customer.waits'), tone: 'degraded' } as const;
  if (failed < FAILOVER_S)
    return { status: text.plural('customer.confirmed', count), tone: 'healthy' } as const;
  return count > 1
    ? ({ status: text('customer.kept'), tone: 'healthy' } as const)
    : ({ status: text('customer.lost'), tone: 'failed' } as const);
}

function StorageRow({
  story,
  storage,
  row,
}: {
  readonly story: Story;
  readonly storage: Storage;
  readonly row: Row;
}) {
  const { input, ordered, failed } = story;
  const { lang, layout, timeouts } = input;
  const { startedS, openS } = failoverCase(timeouts);
  const copies = copiesIn(storage);
  const withNewest = (newest: OrderState | false) => ['stored', 'stored', newest || undefined] as const;
  const isCopied = copies.length > 0 && ordered >= STEPS.copied;
  const isAtRisk = !isCopied && ordered >= CONFIRMED[storage];
  return (
    <>
      <Label x={4} y={row.top + (layout === 'wide' ? 21 : -45)} anchor="start" size={16} isBold>
        {cephTexts(lang)(storage)}
      </Label>
      <RowNode
        row={row}
        place={0}
        name="PMX1"
        state={failed >= 0 ? 'off' : 'on'}
        shop={{ open: 1 - eased(failed, 0, 0.4) }}
        orders={withNewest(ordered >= STEPS.onDisk && (isAtRisk ? 'single' : 'stored'))}
      />
      {OTHERS[storage].map(({ name, place, getsCopy }, at) => (
        <RowNode
          key={name}
          row={row}
          place={place}
          name={name}
          shop={at === 0 ? restartedShop(realSeconds(story), startedS, openS) : undefined}
          orders={withNewest(getsCopy ? isCopied && 'stored' : failed >= FAILOVER_S && 'lost')}
        />
      ))}
      <Purchase
        layout={layout}
        row={row}
        number={ORDER.number}
        age={ordered}
        copies={copies}
        {...customerStatus(story, storage)}
      />
    </>
  );
}

function WriteDrawing(story: Story) {
  const { input, failed } = story;
  const text = cephTexts(input.lang);
  const { zfs, middle, ceph, network } = LAYOUTS[input.layout];
  const nextRun = text('nextRun', { time: durationText(REPLICATION_MINUTES * 60 - ORDER.atS) });
  return (
    <>
      <DualNodeLinks row={zfs} label={failed >= 0 ? text('noRun') : nextRun} />
      <StorageRow story={story} storage="zfs" row={zfs} />
      <Stopwatch x={middle.x + 4} y={middle.y} seconds={realSeconds(story)} opacity={eased(failed, 0, 0.3)} />
      <Label x={middle.x + 62} y={middle.y + 6} anchor="start" opacity={eased(failed, 0, 0.3)}>
        {text('downtime')}
      </Label>
      <StorageNetwork row={ceph} />
      <Label {...network} colour="muted">
        {text('network')}
      </Label>
      <StorageRow story={story} storage="ceph" row={ceph} />
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = cephTexts(lang);
  const [order, failure] = [timeOf(input, 'order'), timeOf(input, 'unplug')];
  const phase = phaseAt(time, 'ready', {
    ordered: order,
    zfs: order + COPIES_UNDER_WAY,
    ceph: order + BOTH_CONFIRMED,
    failed: failure,
    reopened: failure + BOTH_REOPENED,
  });
  const action = phase === 'ready' ? 'order' : 'unplug';
  const handle: Handle = {
    action,
    id: 'next',
    ...LAYOUTS[layout].middle,
    icon: action === 'order' ? ShoppingCart : Unplug,
    name: text(`${action}.name`),
    label: text(action),
    labelSide: 'right',
  };
  const values = { number: ORDER.number, copies: holders.length };
  return {
    picture: <WriteDrawing input={input} ordered={time - order} failed={time - failure} />,
    result: text(`write.${phase}.result`, values),
    detail: text(`write.${phase}.detail`, values),
    handles: phase === 'ready' || phase === 'ceph' ? [handle] : [],
    nextStop: nextOf(time, [order + COPIES_UNDER_WAY, order + BOTH_CONFIRMED, failure + BOTH_REOPENED]),
  };
}

const ZFS_CONFIRMED = momentAt(COPIES_UNDER_WAY, { order: 0 });
const REOPENED = momentAt(13, { order: 0, unplug: 8 });

export const WRITE: Figure = {
  texts: textsOfFigure(cephTexts, 'write'),
  heights: { wide: 380, narrow: 462 },
  frame,
  stills: [ZFS_CONFIRMED, REOPENED],
  states: [ZFS_CONFIRMED, momentAt(8, { order: 0 }), REOPENED],
};
