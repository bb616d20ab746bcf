/** The orders on both disks, the one that a customer is placing, and those that a run carries across. */
import {
  At,
  type Box,
  between,
  cutPoint,
  eased,
  type Layout,
  linear,
  Order,
  type OrderState,
  orderSlotOf,
  type Point,
  shopFrontOf,
} from '../authoring.ts';
import { LAPSE } from '../pulled-plug.tsx';
import { confirmedS, numbersFrom, ordersUntil, type Situation } from './job.ts';
import { PLACES, SLOTS } from './layout.ts';

/** The real seconds that an order is on its way to the disk. */
const WAY_S = 36;
/** The slot of the old orders, whose edge shows behind the first one. */
const STACK_SLOT = -0.15;
/** A receipt has room for two digits, so the numbers start again, like those on a roll of tickets. */
const HIGHEST_NUMBER = 99;

interface ReceiptProps extends Point {
  readonly order: number;
  readonly state?: OrderState;
  readonly opacity?: number;
  /** In a pile, parts of numbers would only be noise. */
  readonly isBlank?: boolean;
}

function Receipt({ order, isBlank, ...rest }: ReceiptProps) {
  return <Order {...rest} number={isBlank ? undefined : ((order - 1) % HIGHEST_NUMBER) + 1} />;
}

/**
 * Both disks give an order the same slot. Old orders go under a stack on the left, except the replica's last one. If the newer
 * ones do not fit beside it, they pile up.
 */
function rowOf({ job, crashAge }: Situation) {
  const { confirmed, copied, nowS } = job;
  const arrival = linear(nowS, confirmedS(confirmed + 1) - WAY_S, WAY_S);
  // An order that has not reached the disk at the crash was never confirmed.
  const presence = 1 - eased(crashAge, 0, LAPSE.closed);
  const newest = confirmed + eased(arrival, 0.45, 0.45) * presence;
  const oldest = Math.min(newest - SLOTS + 1, copied);
  const pitch = (SLOTS - 2) / Math.max(SLOTS - 2, newest - copied - 1);
  const slotOf = (order: number) =>
    Math.min(order, copied + 1) - oldest + Math.max(0, order - copied - 1) * pitch;
  const shownSlotOf = (order: number) => Math.min(SLOTS - 1, Math.max(STACK_SLOT, slotOf(order)));
  return {
    arrival,
    presence,
    first: Math.max(1, Math.floor(oldest) - 1),
    /** Whether the next order hides the number of this one, on a disk whose newest order is `last`. */
    isCovered: (order: number, last: number) =>
      order < last && shownSlotOf(order + 1) - shownSlotOf(order) < 0.7,
    placeOf: (disk: Box, order: number) => orderSlotOf(disk, SLOTS, shownSlotOf(order)),
  };
}

interface Props {
  readonly layout: Layout;
  readonly situation: Situation;
}

/** The copies of the snapshot's orders. They count only once all have arrived, so a crash drops them. */
function Transfer({ layout, situation }: Props) {
  const { job, crashAge } = situation;
  const { source, target, cable } = PLACES[layout];
  const { placeOf } = rowOf(situation);
  const share = linear(job.nowS, job.latest.startS, job.latest.endS - job.latest.startS);
  const orders = numbersFrom(job.copied + 1, ordersUntil(job.latest.startS));
  const fall = eased(crashAge, 0.3, 1.2);
  const middle = cutPoint(cable);
  return (
    <At x={0} y={26 * fall} opacity={1 - fall}>
      {orders.map((order, at) => {
        const [from, to] = [placeOf(source.disk, order), placeOf(target.disk, order)];
        const onCable = orderSlotOf({ ...middle, width: 0, height: 0 }, orders.length, at);
        const halfway = { x: layout === 'wide' ? onCable.x : from.x, y: middle.y };
        const place = between(between(from, halfway, eased(share, 0, 0.5)), to, eased(share, 0.5, 0.5));
        return <Receipt key={order} {...place} order={order} />;
      })}
    </At>
  );
}

export function Orders({ layout, situation }: Props) {
  const { job, crashAge } = situation;
  const { source, target } = PLACES[layout];
  const { arrival, presence, first, isCovered, placeOf } = rowOf(situation);
  const atShop = between(source.customers, shopFrontOf(source.lot, layout), eased(arrival, 0, 0.5));
  return (
    <>
      <g opacity={crashAge < 0 ? undefined : 0.4 + 0.6 * presence}>
        {numbersFrom(first, job.confirmed).map((order) => (
          <Receipt
            key={order}
            {...placeOf(source.disk, order)}
            order={order}
            state={order > job.copied ? 'single' : 'stored'}
            isBlank={isCovered(order, job.confirmed)}
          />
        ))}
      </g>
      {numbersFrom(first, job.copied).map((order) => (
        <Receipt
          key={order}
          {...placeOf(target.disk, order)}
          order={order}
          isBlank={isCovered(order, job.copied)}
        />
      ))}
      {crashAge > LAPSE.open &&
        numbersFrom(job.copied + 1, job.confirmed).map((order, at, lost) => (
          <Receipt
            key={order}
            {...placeOf(target.disk, order)}
            order={order}
            state="lost"
            opacity={eased(crashAge, LAPSE.open + (0.8 * at) / lost.length, 0.2)}
          />
        ))}
      <Receipt
        {...between(atShop, placeOf(source.disk, job.confirmed + 1), eased(arrival, 0.5, 0.5))}
        order={job.confirmed + 1}
        state="single"
        opacity={linear(arrival, 0, 0.15) * presence}
      />
      {job.isMidRun && <Transfer layout={layout} situation={situation} />}
    </>
  );
}
