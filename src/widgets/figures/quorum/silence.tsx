/** The reader cuts the cable and then starts the shop on PMX2, which causes a split-brain. */
import { Play, Scissors } from 'lucide-preact';
import {
  At,
  type Box,
  Bubble,
  between,
  Cable,
  Customer,
  Customers,
  cutPoint,
  Disk,
  diskOf,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  Heartbeats,
  heightWithDisk,
  Label,
  LabelledShop,
  type Layout,
  liveFigureTexts,
  mix,
  momentAt,
  nextOf,
  Order,
  orderSlotOf,
  type Placement,
  Server,
  shopFrontOf,
  textsOfFigure,
  timeOf,
  twoServers,
} from '../authoring.ts';
import { quorumTexts } from './texts.ts';

const TOP = 76;
const CUSTOMER_Y = 54;
const EARLIER_ORDERS = [1, 2, 3];
/** Seconds from the last heartbeat until PMX2 notices. */
const NOTICED = 1.2;
/** Seconds from the second start. */
const SALE = { walk: 0.7, pay: 2.2, store: 3, conflict: 3.8, done: 3.9 } as const;

function layoutOf(layout: Layout) {
  const servers = twoServers(layout, TOP, heightWithDisk(layout));
  const bottom = TOP + servers.left.height;
  if (layout === 'wide')
    return { ...servers, cable: servers.cableAt(TOP + 96), labelY: TOP + 64, height: bottom + 14 };
  return { ...servers, cable: servers.cableBelow(50), labelY: bottom + 22, height: bottom + 94 };
}

function Bicycle(place: Placement) {
  return (
    <At {...place}>
      <rect x={-16.5} y={-11} width={33} height={22} rx={5} fill="var(--panel)" />
      <g fill="none" stroke="var(--ink)" stroke-width={1.4}>
        <circle cx={-9} cy={3} r={5.5} />
        <circle cx={9} cy={3} r={5.5} />
        <path d="M-9 3h7l8-7H-5zM-2 3l-4-10m-2 0h4M9 3L5-8h3" />
      </g>
    </At>
  );
}

interface SideProps {
  readonly input: FrameInput;
  readonly server: Box;
  readonly customer: 'A' | 'B';
  readonly diskLabel: string;
  /** Seconds since the second start. */
  readonly age: number;
}

/** A node's disk, and the sale of the last bicycle in its shop. */
function Sale({ input: { lang, layout }, server, customer, diskLabel, age }: SideProps) {
  const disk = diskOf(server, layout);
  const slot = (at: number) => orderSlotOf(disk, 4, at);
  const front = shopFrontOf(server, layout);
  const buyer = {
    x: mix(
      shopFrontOf(layoutOf(layout).left, layout).x + (customer === 'A' ? 0 : 20),
      front.x,
      eased(age, SALE.walk, 1.2),
    ),
    y: CUSTOMER_Y + 2,
  };
  const paid = eased(age, SALE.pay, 0.7);
  const isConflict = age >= SALE.conflict;
  return (
    <>
      <Disk {...disk} label={diskLabel} />
      {EARLIER_ORDERS.map((number, at) => (
        <Order key={number} {...slot(at)} number={number} />
      ))}
      <Customer {...buyer} opacity={eased(age, 0.2, 0.3)} />
      <Label
        x={front.x + (layout === 'wide' ? 16 : 0)}
        y={15}
        colour={isConflict ? 'failed' : 'ink'}
        opacity={eased(age, SALE.pay - 0.3, 0.3)}
      >
        {quorumTexts(lang)('silence.buys', { customer })}
      </Label>
      {age >= SALE.store && (
        <Bicycle
          {...between(
            { x: front.x - 11, y: front.y + (layout === 'wide' ? 3 : 8) },
            { x: buyer.x + 33, y: CUSTOMER_Y + 3 },
            eased(age, SALE.store, 0.7),
          )}
          scale={mix(1, 1.25, eased(age, SALE.store, 0.7))}
        />
      )}
      <Order
        {...between(between(buyer, front, paid), slot(3), eased(age, SALE.store, 0.7))}
        number={4}
        state={isConflict ? 'conflicting' : 'stored'}
        opacity={paid * 5}
      />
    </>
  );
}

function SilenceDrawing({ input, canStart }: { readonly input: FrameInput; readonly canStart: boolean }) {
  const { lang, layout, time } = input;
  const [text, common] = [quorumTexts(lang), liveFigureTexts(lang)];
  const { left, right, middle, cable, labelY } = layoutOf(layout);
  const [cut, failure] = [timeOf(input, 'cut'), timeOf(input, 'fail')];
  const silent = Math.min(cut, failure);
  const age = time - timeOf(input, 'start');
  const isOff = time >= failure;
  const isConflict = age >= SALE.conflict;
  const look = { lang, layout, tone: isConflict ? 'failed' : undefined } as const;
  const running = common(isConflict ? 'shop.twice' : 'shop.open');
  // The handle's label takes the place of the state.
  const stopped = canStart ? '' : common('shop.notStarted');
  const shelf = age < SALE.store && <Bicycle x={0} y={0} />;
  const crowd = { x: shopFrontOf(left, layout).x, y: CUSTOMER_Y, opacity: 1 - eased(age, 0.2, 0.5) };
  const bubbleX = right.x + right.width / 2;
  return (
    <>
      <Cable route={cable} cut={eased(time, cut, 0.45)} />
      <Heartbeats route={cable} time={time} opacity={1 - eased(time, silent, 0.2)} />
      <Label x={middle} y={labelY} colour={time < silent ? 'healthy' : 'muted'}>
        {time < silent ? common('heartbeats') : text('silence.silence')}
      </Label>
      <Server
        {...left}
        name="PMX1"
        state={isOff ? 'off' : 'on'}
        badge={isOff ? { tone: 'unknown', text: common('server.off') } : undefined}
      />
      <Server {...right} name="PMX2" />
      <LabelledShop
        {...look}
        server={left}
        open={1 - eased(time, failure, 0.4)}
        status={isOff ? common('shop.closed') : running}
      >
        {shelf}
      </LabelledShop>
      <LabelledShop {...look} server={right} open={eased(age, 0, 0.9)} status={age > 0 ? running : stopped}>
        {shelf}
      </LabelledShop>
      <Customers {...crowd} areTurnedAway={isOff} />
      <Label x={crowd.x} y={26} colour="muted" opacity={crowd.opacity}>
        {common('customers')}
      </Label>
      <Sale input={input} server={left} customer="A" diskLabel={text('silence.orders')} age={age} />
      <Sale
        input={input}
        server={right}
        customer="B"
        diskLabel={text(age > 0 ? 'silence.orders' : 'silence.copy')}
        age={age}
      />
      <Bubble
        x={bubbleX}
        y={TOP - 3}
        shift={layout === 'wide' ? 0 : -38}
        tone={time < silent + NOTICED / 2 ? undefined : 'degraded'}
        opacity={1 - eased(age, 0, 0.3)}
      >
        {text(time < silent + NOTICED / 2 ? 'silence.alive' : 'silence.doubt')}
      </Bubble>
    </>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const text = quorumTexts(lang);
  const { right, cable } = layoutOf(layout);
  const [cut, start] = [timeOf(input, 'cut'), timeOf(input, 'start')];
  const phases = [
    ['conflict', start + SALE.done],
    ['twice', start],
    ['failed', timeOf(input, 'fail')],
    ['cut', cut],
  ] as const;
  const phase = phases.find(([, from]) => time >= from)?.[0] ?? 'connected';
  const front = shopFrontOf(right, layout);
  const handles: Handle[] = [];
  if (phase === 'connected')
    handles.push({
      action: 'cut',
      ...cutPoint(cable),
      icon: Scissors,
      name: text('cut.name'),
      label: liveFigureTexts(lang)('cut'),
    });
  const canStart = phase === 'cut' && time >= cut + NOTICED;
  if (canStart)
    handles.push({
      action: 'start',
      ...(layout === 'wide' ? { x: front.x + 24, y: front.y + 3 } : { x: front.x, y: front.y + 10 }),
      icon: Play,
      name: text('silence.start'),
      label: text('silence.start.label'),
      labelSide: layout === 'wide' ? 'right' : 'below',
    });
  return {
    picture: <SilenceDrawing input={input} canStart={canStart} />,
    result: text(`silence.${phase}.result`),
    detail: text(`silence.${phase}.detail`),
    handles,
    nextStop: nextOf(time, [cut + NOTICED, start + SALE.done]),
    isIdling: phase === 'connected',
  };
}

const SILENT = momentAt(2, { cut: 0 });
const SPLIT_BRAIN = momentAt(8, { cut: 0, start: 2 });

export const SILENCE: Figure = {
  texts: textsOfFigure(quorumTexts, 'silence'),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [SILENT, SPLIT_BRAIN],
  // Only a slide shows the other cause of the silence.
  states: [momentAt(2, { fail: 0 }), SILENT, SPLIT_BRAIN],
};
