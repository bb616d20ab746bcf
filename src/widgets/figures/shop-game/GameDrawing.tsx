/** Draws one moment of the game: the parts that the cluster has, those that are broken, and what travels between them. */
import {
  brokenParts,
  type Game,
  NODES,
  type NodeName,
  type PartId,
  partOf,
  partsIn,
} from '#course/models/shop-game/game.ts';
import { isOpenTwice, openNodeOf, otherNode, type Snapshot } from '#course/models/shop-game/rounds.ts';
import {
  along,
  Badge,
  Cable,
  Customers,
  Disk,
  EmptyLot,
  HaMark,
  Heartbeats,
  Label,
  type Layout,
  liveFigureTexts,
  memoized,
  Order,
  QDevice,
  Server,
  Shop,
  ToneSign,
  useLang,
  WIDTHS,
} from '../authoring.ts';
import { CUSTOMERS, diskOf, INSIDE, LAN_Y, QDEVICE, routeOf, serverOf } from './layout.ts';

const ORDERS_SHOWN = 4;
const SHUTTERS = { open: 1, stuck: 1, booting: 0.4, stopped: 0 } as const;
const BADGE_TONES = { off: 'unknown', blocked: 'blocked', fenced: 'fenced' } as const;

interface StateProps {
  readonly layout: Layout;
  readonly game: Game;
  readonly snapshot: Snapshot;
}

function Node({ layout, game, snapshot, node }: StateProps & { readonly node: NodeName }) {
  const lang = useLang();
  const { state, shop, orders } = snapshot.nodes[node];
  const inside = INSIDE[layout];
  // The shop keeps its lost orders in view, and leaves a place for its newest one.
  const lost = node === snapshot.owner ? snapshot.lost.slice(Math.sign(orders.length) - ORDERS_SHOWN) : [];
  const shown = [...lost, ...orders.slice(lost.length - ORDERS_SHOWN)].toSorted((a, b) => a - b);
  const uncopied = isOpenTwice(snapshot) ? 'conflicting' : 'single';
  const isCopied = (order: number) => snapshot.nodes[otherNode(node)].orders.includes(order);
  const server = serverOf(layout, node);
  // On a phone, a badge can be wider than its server.
  const inwards = layout === 'wide' ? 0 : node === 'PMX1' ? 14 : -14;
  return (
    <Server {...server} name={node} state={state}>
      {shop && (
        <Shop {...inside.shop} open={SHUTTERS[shop]} tone={shop === 'stuck' ? 'failed' : undefined}>
          {shop === 'stuck' && <ToneSign x={0} y={0} scale={1.6} tone="failed" />}
        </Shop>
      )}
      {!shop && <EmptyLot {...inside.shop} />}
      {shop && !game.without.includes('ha') && <HaMark {...inside.mark} />}
      {shown.map((order, at) => (
        <Order
          key={order}
          x={inside.orders.x + (at - (ORDERS_SHOWN - 1) / 2) * 25}
          y={inside.orders.y}
          number={order}
          state={lost.includes(order) ? 'lost' : isCopied(order) ? 'stored' : uncopied}
          opacity={state === 'off' ? 0.55 : 1}
        />
      ))}
      {state !== 'on' && (
        <Badge x={server.width / 2 + inwards} y={server.height} tone={BADGE_TONES[state]}>
          {liveFigureTexts(lang)(`server.${state}`)}
        </Badge>
      )}
    </Server>
  );
}

/** All that stands still between two snapshots. */
const Parts = memoized((props: StateProps) => {
  const { layout, game, snapshot } = props;
  const broken = brokenParts(game);
  const draw = (id: PartId) => {
    const { kind } = partOf(id);
    const isBroken = broken.includes(id);
    if (kind === 'node') return null;
    if (kind === 'qdevice') return <QDevice key={id} {...QDEVICE[layout]} isOff={isBroken} />;
    if (kind === 'disk')
      return <Disk key={id} {...diskOf(layout, id)} state={isBroken ? 'broken' : 'present'} />;
    return (
      <Cable
        key={id}
        route={routeOf(layout, id)}
        cut={Number(isBroken)}
        tone={isBroken ? 'failed' : undefined}
        weight={kind === 'replication' ? 5 : 3}
      />
    );
  };
  return (
    <>
      <path d={`M8 ${LAN_Y[layout]}H${WIDTHS[layout] - 8}`} stroke="var(--line-strong)" stroke-width={5} />
      <Label x={WIDTHS[layout] / 2} y={LAN_Y[layout] + 20} colour="muted">
        LAN
      </Label>
      <Customers {...CUSTOMERS[layout]} areTurnedAway={!openNodeOf(snapshot)} />
      {NODES.map((node) => (
        <Node key={node} {...props} node={node} />
      ))}
      {partsIn(game).map(draw)}
    </>
  );
});

interface Props extends StateProps {
  readonly time: number;
  /** How far the next order has come on its way to the shop, from 0 to 1. */
  readonly ordering: number;
  /** How far a replication run has come, if there is one. */
  readonly copying?: { readonly to: NodeName; readonly share: number } | undefined;
}

export function GameDrawing({ time, ordering, copying, ...state }: Props) {
  const { layout, game, snapshot } = state;
  const broken = brokenParts(game);
  const whole = partsIn(game).filter((id) => !broken.includes(id));
  const areBothUp = NODES.every((node) => ['on', 'blocked'].includes(snapshot.nodes[node].state));
  const openOn = openNodeOf(snapshot);
  const lanCable = whole.find((id) => partOf(id).kind === 'lan' && partOf(id).node === openOn);
  const entrance = { x: CUSTOMERS[layout].x, y: LAN_Y[layout] };
  return (
    <>
      <Parts {...state} />
      {areBothUp &&
        whole
          .filter((id) => partOf(id).kind === 'link')
          .map((id) => <Heartbeats key={id} route={routeOf(layout, id)} time={time} />)}
      {lanCable && ordering > 0 && (
        <Order
          {...along([entrance, ...routeOf(layout, lanCable)], ordering)}
          number={undefined}
          scale={0.8}
        />
      )}
      {copying && (
        <Order
          {...along(
            routeOf(layout, 'replication'),
            copying.to === 'PMX2' ? copying.share : 1 - copying.share,
          )}
          number={undefined}
        />
      )}
    </>
  );
}
