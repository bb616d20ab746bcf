/** Draws the live demo's SVG: two servers, the QDevice, a downtime clock, and the example VM as a shop with orders. */
import { minuteClockText } from '#i18n/duration.ts';
import type { Lang } from '#i18n/language.ts';
import { Cable, LanPath } from '../../ui/drawings/cast/Cable.tsx';
import { Customers } from '../../ui/drawings/cast/Customer.tsx';
import { Disk, Order, orderSlotOf } from '../../ui/drawings/cast/Disk.tsx';
import type { Route } from '../../ui/drawings/cast/geometry.ts';
import { HaMark } from '../../ui/drawings/cast/HaMark.tsx';
import { Badge, Label } from '../../ui/drawings/cast/Label.tsx';
import { Picture } from '../../ui/drawings/cast/Picture.tsx';
import { QDevice } from '../../ui/drawings/cast/QDevice.tsx';
import { Server } from '../../ui/drawings/cast/Server.tsx';
import { EmptyLot, Guest, Shop } from '../../ui/drawings/cast/Shop.tsx';
import { slotOf, Vote, VoteTray } from '../../ui/drawings/cast/Vote.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { ShopServer, ShopView } from './shop-view.ts';
import { demoTexts } from './texts.ts';

const SIZE = { width: 444, height: 272 };
const SERVER = { y: 48, width: 160, height: 210 };
const LEFT = 2;
const RIGHT = SIZE.width - LEFT - SERVER.width;
const MIDDLE = SIZE.width / 2;
/** Positions relative to a server. The tray shows its quorum votes. */
const CENTRE = SERVER.width / 2;
const DISK = { x: 8, y: 129, width: 144, height: 72 };
const TRAY = { x: CENTRE, y: 80 };
const ORDER_SLOTS = 5;

/** How far the shop's shutter is raised in each state of the VM. */
const SHUTTERS = { open: 1, starting: 0.5, closed: 0 } as const;

const between = (y: number): Route => [
  { x: LEFT + SERVER.width, y },
  { x: RIGHT, y },
];

interface ServerProps {
  readonly server: ShopServer;
}

function Votes({ server: { tokens, votes = '', state } }: ServerProps) {
  const lang = useLang();
  const needed = Math.floor(tokens.length / 2) + 1;
  const labels = { needed: demoTexts(lang)('picture.needed', { count: needed }), count: votes };
  return (
    <>
      <VoteTray {...TRAY} slots={tokens.length} needed={needed} isQuorate={state === 'on'} labels={labels} />
      {tokens.map((token, at) =>
        token === 'missing' ? null : <Vote key={at} {...slotOf(TRAY, tokens.length, at)} from={token} />,
      )}
    </>
  );
}

function Guests({ server: { shop, hasHa, container } }: ServerProps) {
  const lang = useLang();
  const isIdle = shop === 'copy' || shop === 'left';
  const isCopy = isIdle || shop === 'waiting';
  return (
    <>
      {isCopy && <EmptyLot x={CENTRE} y={38} />}
      {shop && !isCopy && <Shop x={CENTRE} y={38} open={SHUTTERS[shop]} />}
      {shop && (
        <Label x={CENTRE} y={123} colour={isIdle ? 'muted' : 'ink'} isBold={!isIdle}>
          {demoTexts(lang)(`picture.${shop}`)}
        </Label>
      )}
      {hasHa && <HaMark x={20} y={56} />}
      {container !== undefined && <Guest x={139} y={83} scale={0.36} open={container} />}
    </>
  );
}

interface PlaceProps extends ServerProps {
  readonly x: number;
  /** Until the demo has created the VM, a server shows its quorum votes instead. */
  readonly hasShop: boolean;
  readonly isOneOff: boolean;
}

function ServerWithShop({ server, x, hasShop, isOneOff }: PlaceProps) {
  const lang = useLang();
  const { name, state, shop, hasPool, orders, tokens, votes } = server;
  const tone = state === 'on' ? ('healthy' as const) : ('blocked' as const);
  const off = { tone: 'failed', text: demoTexts(lang)('picture.off') } as const;
  const badge = state === 'off' ? off : isOneOff && votes ? { tone, text: votes } : undefined;
  return (
    <>
      {shop && shop in SHUTTERS && <Customers x={x + CENTRE} y={26} areTurnedAway={shop !== 'open'} />}
      <Server {...SERVER} x={x} name="" state={state}>
        <g class="shop-name">
          <Label x={27} y={22} anchor="start" colour="on-metal" size={16} isBold>
            {name}
          </Label>
        </g>
        {hasShop ? <Guests server={server} /> : null}
        {!hasShop && tokens.length > 0 ? <Votes server={server} /> : null}
        {hasPool && <Disk {...DISK} label={demoTexts(lang)(shop ? 'picture.orders' : 'picture.pool')} />}
        {orders.map((order, at) => (
          <Order key={order.number} {...orderSlotOf(DISK, ORDER_SLOTS, at)} {...order} />
        ))}
        {badge && (
          <g class="shop-badge">
            <Badge x={CENTRE} y={SERVER.height} tone={badge.tone}>
              {badge.text}
            </Badge>
          </g>
        )}
      </Server>
    </>
  );
}

interface Props {
  readonly view: ShopView;
  /** The cluster's clock stands still between the steps, and runs fast within them. */
  readonly isTimePassing?: boolean;
}

function Links({ view: { servers, hasQDevice, replication } }: Props) {
  const lang = useLang();
  const isOneOff = servers.some(({ state }) => state === 'off');
  const isCluster = servers.some(({ tokens }) => tokens.length > 1);
  return (
    <>
      {hasQDevice && (
        <>
          <LanPath route={between(102)} />
          <QDevice x={MIDDLE} y={102} />
          <Label x={MIDDLE} y={140} colour="muted">
            QDevice
          </Label>
        </>
      )}
      {isCluster && <Cable route={between(168)} tone={isOneOff ? 'unknown' : undefined} />}
      {replication && (
        <>
          <Label x={MIDDLE} y={212} colour="muted">
            {demoTexts(lang)('picture.replication')}
          </Label>
          <path
            d={`M${MIDDLE} 226${replication.toFirst ? 'm48 0h-96m8-7l-8 7l8 7' : 'm-48 0h96m-8-7l8 7l-8 7'}`}
            fill="none"
            stroke={replication.isWorking ? 'var(--data-sector)' : 'var(--unknown)'}
            stroke-width={2.5}
            stroke-dasharray={replication.isWorking ? undefined : '1 6'}
          />
        </>
      )}
    </>
  );
}

function descriptionOf(lang: Lang, { view }: Props): string {
  const text = demoTexts(lang);
  const servers = view.servers.map(({ name, state, shop, votes }) => {
    const facts = [state === 'off' ? text('picture.off') : votes, shop && text(`picture.${shop}`)];
    return [name, ...facts].filter(Boolean).join(', ');
  });
  return [...servers, ...(view.hasQDevice ? ['QDevice'] : [])].join('; ');
}

export function ShopPicture(props: Props) {
  const lang = useLang();
  const { servers, downtime } = props.view;
  const shared = {
    hasShop: servers.some(({ shop }) => shop),
    isOneOff: servers.some(({ state }) => state === 'off'),
  };
  const clock = downtime?.isOver ? 'over' : props.isTimePassing ? 'running' : 'stopped';
  const colour = downtime?.isOver ? 'ink' : 'failed';
  return (
    <Picture {...SIZE} description={descriptionOf(lang, props)}>
      <Links {...props} />
      {servers.slice(0, 2).map((server, at) => (
        <ServerWithShop key={server.name} {...shared} server={server} x={at === 0 ? LEFT : RIGHT} />
      ))}
      {downtime && (
        <>
          <g class="shop-clock">
            <Label x={MIDDLE} y={28} colour={colour} size={36} isBold>
              {minuteClockText(Math.floor(downtime.ms / 1000))}
            </Label>
          </g>
          <Label x={MIDDLE} y={44} colour={colour}>
            {demoTexts(lang)(`picture.downtime.${clock}`)}
          </Label>
        </>
      )}
    </Picture>
  );
}
