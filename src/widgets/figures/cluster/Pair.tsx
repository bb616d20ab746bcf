/** The drawing of both figures: the shop on PMX1, an empty PMX2, and the Corosync cable on which entries travel. */
import {
  along,
  Customers,
  EmptyLot,
  eased,
  type FrameInput,
  Label,
  LabelledShop,
  type Layout,
  liveFigureTexts,
  type Point,
  type Route,
  Server,
  shopFrontOf,
  type TwoServers,
  twoServers,
} from '../authoring.ts';
import { configurationTexts } from './texts.ts';

const TOP = 52;
/** On a phone, the cable runs so far below the servers. */
const CABLE_DEPTH = 46;

/** @param cableY the distance from the servers' top to the cable of the wide layout */
export function pairLayout(layout: Layout, serverHeight: number, cableY: number) {
  const servers = twoServers(layout, TOP, serverHeight);
  const { left, right, middle } = servers;
  const bottom = TOP + serverHeight;
  if (layout === 'wide') {
    const y = TOP + cableY;
    return {
      ...servers,
      cable: servers.cableAt(y),
      cableLabel: { x: middle, y: y - 32 },
      height: bottom + 8,
    };
  }
  const [from, to, y] = [left.x + left.width / 2, right.x + right.width / 2, bottom + CABLE_DEPTH];
  const cable: Route = [
    { x: from, y: bottom },
    { x: from, y },
    { x: to, y },
    { x: to, y: bottom },
  ];
  return { ...servers, cable, cableLabel: { x: middle, y: bottom + 14 }, height: y + 25 };
}

/** Where an entry is that has come `share` of the way from one server to the other, over the cable. */
export function overCable(cable: Route, from: Point, to: Point, share: number): Point {
  const [first = from, ...others] = from.x < to.x ? cable : cable.toReversed();
  return along([from, first, ...others, to], share);
}

interface Props {
  readonly input: FrameInput;
  readonly servers: TwoServers;
  /** When PMX1 is switched off. */
  readonly off?: number;
}

export function Pair({ input, servers: { left, right }, off = Number.POSITIVE_INFINITY }: Props) {
  const { lang, layout, time } = input;
  const common = liveFigureTexts(lang);
  const isOff = time >= off;
  const isWide = layout === 'wide';
  const lotX = shopFrontOf(right, layout).x;
  const crowdX = isWide ? shopFrontOf(left, layout).x : left.x + 30;
  return (
    <>
      <Customers x={crowdX} y={28} areTurnedAway={isOff} />
      {/* On a phone, the label of PMX1's power switch needs this place. */}
      {(isWide || isOff) && (
        <Label x={crowdX + 40} y={isOff ? 24 : 34} anchor="start" colour={isOff ? 'failed' : 'muted'}>
          {common(isOff ? 'customers.turnedAway' : 'customers')}
        </Label>
      )}
      <Server {...left} name="PMX1" state={isOff ? 'off' : 'on'} />
      <Server {...right} name="PMX2" />
      <LabelledShop
        layout={layout}
        server={left}
        open={1 - eased(time, off, 0.5)}
        status={common(isOff ? 'shop.closed' : 'shop.open')}
        tone={isOff ? 'unknown' : undefined}
      />
      <EmptyLot x={lotX} y={TOP + (isWide ? 44 : 41)} />
      <Label
        x={isWide ? lotX + 50 : lotX}
        y={TOP + (isWide ? 86 : 127)}
        anchor={isWide ? 'start' : 'middle'}
        colour={isOff ? 'failed' : 'muted'}
      >
        {configurationTexts(lang)(isOff ? 'lot.cannotStart' : 'lot.empty')}
      </Label>
    </>
  );
}
