/** The dual node with its QDevice, the shop and its customers, above the list of HA resources. */
import { Power } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import {
  Badge,
  BELOW_SHOP,
  between,
  Cable,
  Customers,
  EmptyLot,
  type Figure,
  type FrameInput,
  HaMark,
  type Handle,
  haMarkOf,
  Label,
  LabelledShop,
  type Layout,
  linear,
  liveFigureTexts,
  mix,
  Server,
  Stopwatch,
  shopFrontOf,
  textsOfFigure,
  twoServers,
} from '../authoring.ts';
import { ThirdVote } from '../pulled-plug.tsx';
import type { Cluster } from './cluster.ts';
import { LIST_HEIGHT, ResourceList, rowStartOf } from './ResourceList.tsx';
import { haTexts } from './texts.ts';

const TOP = 50;

/** @param shelf the height of what each server holds below the shop */
export function haLayout(layout: Layout, shelf: number) {
  const { left, right, middle, cableAt, cableBelow } = twoServers(
    layout,
    TOP,
    BELOW_SHOP[layout] + shelf + 20,
  );
  const bottom = TOP + left.height;
  const parts =
    layout === 'wide'
      ? {
          qdevice: { route: cableAt(bottom - 42), label: { x: middle, y: bottom - 6 } },
          note: { x: middle, y: TOP + 20 },
          stopwatch: { x: middle, y: TOP + 72 },
          listY: bottom + 24,
          power: { x: left.x + left.width - 18, y: TOP + 16, labelSide: 'right' as const },
        }
      : {
          qdevice: { route: cableBelow(36), label: { x: middle - 52, y: bottom + 58 } },
          note: { x: middle + 88, y: bottom + 55 },
          stopwatch: { x: middle + 88, y: bottom + 55 },
          listY: bottom + 74,
          power: { x: left.x + left.width + 2, y: TOP + 16, labelSide: 'above' as const },
        };
  const list = { x: middle - 156, y: parts.listY, width: 312, height: LIST_HEIGHT };
  return { ...parts, left, right, list, cable: cableAt(TOP + 106), shelfY: TOP + BELOW_SHOP[layout] };
}

export type HaLayout = ReturnType<typeof haLayout>;

/** What the three figures have in common, apart from their frames. */
export function haFigure(
  name: 'resource' | 'rule' | 'maintenance',
  layouts: Readonly<Record<Layout, HaLayout>>,
): Pick<Figure, 'texts' | 'heights'> {
  const heightOf = ({ list }: HaLayout) => list.y + list.height + 2;
  return {
    texts: textsOfFigure(haTexts, name),
    heights: { wide: heightOf(layouts.wide), narrow: heightOf(layouts.narrow) },
  };
}

/** Pulls the plug on PMX1, or switches it on again. */
export function powerHandle({ lang }: FrameInput, { power }: HaLayout, action: 'plug' | 'on'): Handle {
  const text = haTexts(lang);
  return { id: 'power', action, ...power, icon: Power, name: text(`${action}.name`), label: text(action) };
}

interface Props {
  readonly input: FrameInput;
  readonly places: HaLayout;
  readonly cluster: Cluster;
  /** Where a handle lies, whose word needs room. */
  readonly handleAt?: 'server' | 'list' | undefined;
  /** What the servers hold below the shop. */
  readonly children: ComponentChildren;
}

const isMigrating = ({ shopAt }: Cluster): boolean => shopAt > 0 && shopAt < 1;

function Crowd({ input: { lang, layout }, places: { left, right }, cluster, handleAt }: Props) {
  const { customersAt, status } = cluster;
  const common = liveFigureTexts(lang);
  const outwards = layout === 'narrow' ? 24 : 0;
  const x = mix(shopFrontOf(left, layout).x - outwards, shopFrontOf(right, layout).x + outwards, customersAt);
  const areTurnedAway = status !== 'open';
  const served = cluster.isLive ? haTexts(lang)('customers.served') : common('customers');
  const label = areTurnedAway ? common('customers.turnedAway') : served;
  // On a phone, the label changes sides halfway, because there is no room for it on the right of PMX2.
  const side = layout === 'narrow' && customersAt > 0.5 ? -1 : 1;
  const opacity = handleAt === 'server' ? 0 : linear(Math.abs(customersAt - 0.5), 0, 0.1);
  return (
    <>
      <Customers x={x} y={26} areTurnedAway={areTurnedAway} />
      <Label
        x={x + 42 * side}
        y={label.includes('\n') ? 22 : 32}
        anchor={side > 0 ? 'start' : 'end'}
        colour={areTurnedAway ? 'failed' : 'muted'}
        opacity={layout === 'narrow' ? opacity : 1}
      >
        {label}
      </Label>
    </>
  );
}

function MovingShop({ input: { lang, layout }, places: { left, right, list }, cluster }: Props) {
  const { shopAt, open, status, opacity, managed } = cluster;
  const server = { ...left, x: mix(left.x, right.x, shopAt) };
  return (
    <g opacity={opacity < 1 ? opacity : undefined}>
      <LabelledShop
        layout={layout}
        server={server}
        open={open}
        status={liveFigureTexts(lang)(`shop.${status}`)}
        tone={status === 'starting' ? 'degraded' : undefined}
      />
      {managed > 0 && <HaMark {...between(rowStartOf(list), haMarkOf(server, layout), managed)} />}
    </g>
  );
}

export function HaDrawing(props: Props) {
  const { input, places, cluster, handleAt, children } = props;
  const { lang, layout } = input;
  const [text, common] = [haTexts(lang), liveFigureTexts(lang)];
  const { left, right, cable, qdevice, note, stopwatch, list } = places;
  const { first, shopAt, managed, seconds } = cluster;
  const quorate = { tone: 'healthy', text: common('server.quorate') } as const;
  const badges = {
    on: quorate,
    off: { tone: 'unknown', text: common('server.off') },
    maintenance: undefined,
  } as const;
  const node = shopAt < 0.5 ? 'PMX1' : 'PMX2';
  return (
    <>
      <ThirdVote {...qdevice} />
      <Cable route={cable} />
      <Server {...left} name="PMX1" state={first === 'off' ? 'off' : 'on'} badge={badges[first]} />
      <Server {...right} name="PMX2" badge={quorate} />
      {first === 'maintenance' && (
        <Badge x={left.x + left.width / 2 + 2} y={left.y + left.height} tone="degraded">
          {text('maintenance')}
        </Badge>
      )}
      {[left, right].map((server, at) => (
        <EmptyLot
          key={at}
          x={shopFrontOf(server, layout).x}
          y={TOP + (layout === 'wide' ? 44 : 41)}
          opacity={Math.max(linear(Math.abs(shopAt - at), 0.4, 0.2), 1 - cluster.opacity)}
        />
      ))}
      {children}
      <ResourceList box={list} node={managed > 0 ? node : undefined} isOffered={handleAt === 'list'} />
      <MovingShop {...props} />
      <Crowd {...props} />
      {seconds !== undefined && <Stopwatch {...stopwatch} seconds={seconds} />}
      {seconds !== undefined && layout === 'wide' && (
        <Label x={stopwatch.x} y={stopwatch.y - 17} colour="muted">
          {common('downtime')}
        </Label>
      )}
      {isMigrating(cluster) && (
        <Label x={note.x} y={note.y + 4} colour="healthy" isBold>
          {text('migration')}
        </Label>
      )}
    </>
  );
}
