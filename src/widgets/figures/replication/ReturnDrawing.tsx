/** The dual node after the failover: the shop runs on PMX2, and replication points at the old disk on PMX1. */
import {
  At,
  along,
  type Box,
  between,
  Cable,
  Customers,
  cutPoint,
  Disk,
  eased,
  type FrameInput,
  Label,
  LabelledShop,
  linear,
  liveFigureTexts,
  mix,
  Order,
  orderSlotOf,
  Server,
} from '../authoring.ts';
import { ThirdVote } from '../pulled-plug.tsx';
import { numbersFrom } from './job.ts';
import { LAST_CONFIRMED, LAST_COPIED, LastOrders, STRANDED } from './LastOrders.tsx';
import { PLACES, SLOTS } from './layout.ts';
import { replicationTexts } from './texts.ts';

/** The orders that the shop has taken on PMX2 since the failover. */
const NEWEST = LAST_CONFIRMED + 2;
const LATER = numbersFrom(LAST_CONFIRMED + 1, NEWEST);
const OLDEST = NEWEST - SLOTS + 1;

const slotOf = (disk: Box, order: number) => orderSlotOf(disk, SLOTS, order - OLDEST);

/** The numbers rise from 0 to 1. */
export interface Return {
  readonly isOn: boolean;
  readonly job: 'waiting' | 'paused' | 'running' | 'done';
  /** How far the old disk has moved out of the job's reach. */
  readonly aside: number;
  readonly sent: number;
  readonly wiped: number;
}

interface Props extends Return {
  readonly input: FrameInput;
}

function OldDisk({ input: { lang, layout }, isOn, aside, wiped }: Props) {
  const { source, shelf } = PLACES[layout];
  const disk = {
    ...source.disk,
    ...between(source.disk, shelf, aside),
    width: mix(source.disk.width, shelf.width, aside),
  };
  const oldestOnShelf = LAST_CONFIRMED - shelf.slots + 1;
  const onShelf = (order: number) => orderSlotOf(shelf, shelf.slots, Math.max(0, order - oldestOnShelf));
  const fate = wiped > 0 ? 'return.wiped' : 'return.onlyHere';
  return (
    <>
      <Disk {...disk} />
      <Label x={disk.x + disk.width / 2} y={disk.y + 27} colour={wiped > 0 ? 'failed' : 'degraded'} isBold>
        {replicationTexts(lang)(aside > 0 ? 'return.oldDisk' : fate, { count: STRANDED.length })}
      </Label>
      <LastOrders
        first={aside < 1 ? OLDEST : oldestOnShelf}
        placeOf={(order) => between(slotOf(source.disk, order), onShelf(order), aside)}
        isOriginal
        isOff={!isOn}
        lost={wiped}
      />
    </>
  );
}

/** The job's direction, and the orders that it sends. A new disk needs the older ones too. */
function Job({ input: { lang, layout }, job, aside, sent }: Props) {
  const { source, target, cable, cableLabel } = PLACES[layout];
  const orders = aside < 1 ? LATER : [...numbersFrom(OLDEST, LAST_COPIED), ...LATER];
  const colour = job === 'paused' ? 'blocked' : 'data-sector';
  const arrow = layout === 'wide' ? 'M-9 0L7-10v20z' : 'M0-9L10 7h-20z';
  return (
    <>
      <At {...cutPoint(cable)}>
        {job === 'paused' && <circle r={14} fill="var(--blocked-ground)" stroke="var(--blocked)" />}
        <path d={job === 'paused' ? 'M-6-7h4v14h-4zM2-7h4v14h-4z' : arrow} fill={`var(--${colour})`} />
      </At>
      <Label {...cableLabel} colour={colour}>
        {replicationTexts(lang)(`return.job.${job}`)}
      </Label>
      {orders.map((order, at) => {
        const share = eased(sent, (0.4 * at) / orders.length, 0.6);
        const way = [slotOf(target.disk, order), cable[1], cable[0], slotOf(source.disk, order)] as const;
        return share > 0 && <Order key={order} {...along(way, share)} number={order} />;
      })}
    </>
  );
}

export function ReturnDrawing(props: Props) {
  const { input, isOn, job, aside } = props;
  const { lang, layout } = input;
  const [text, common] = [replicationTexts(lang), liveFigureTexts(lang)];
  const { source, target, cable, qdevice } = PLACES[layout];
  const { disk } = target;
  return (
    <>
      <ThirdVote {...qdevice} />
      <Cable route={cable} />
      <Server {...source.server} name={isOn ? 'PMX1' : text('powerless')} state={isOn ? 'on' : 'off'} />
      <At x={0} y={0} opacity={1 - linear(aside, 0, 0.3)}>
        <LabelledShop layout={layout} server={source.lot} open={0} status={common('shop.closed')} />
      </At>
      {aside === 1 && job !== 'paused' && <Disk {...source.disk} label={text('return.newDisk')} />}
      <OldDisk {...props} />
      <Server {...target.server} name="PMX2" />
      <LabelledShop layout={layout} server={target.lot} open={1} status={common('shop.open')} />
      {layout === 'wide' && <Customers {...target.customers} />}
      <Disk {...disk} />
      <Label x={disk.x + disk.width / 2} y={disk.y + 27} colour="failed" isBold>
        {text('return.missing', { count: STRANDED.length })}
      </Label>
      <LastOrders first={OLDEST} placeOf={(order) => slotOf(disk, order)} lost={1} />
      {LATER.map((order) => (
        <Order key={order} {...slotOf(disk, order)} number={order} />
      ))}
      <Job {...props} />
    </>
  );
}
