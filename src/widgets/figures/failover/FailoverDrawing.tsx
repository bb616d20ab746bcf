/** The dual node during a failover: its cables, both servers with the shop, the customers and what PMX2 knows. */
import { type ComponentChildren, Fragment } from 'preact';
import {
  Bubble,
  Cable,
  Customer,
  Customers,
  eased,
  type FrameInput,
  Label,
  LabelledShop,
  linear,
  liveFigureTexts,
  QDevice,
  Server,
  Stopwatch,
  shopFrontOf,
} from '../authoring.ts';
import { Countdowns } from './Countdowns.tsx';
import { layoutOf, TOP } from './layout.ts';
import { MOVE_S, type Story } from './story.ts';
import { failoverTexts } from './texts.ts';

/** Those who were shopping at the outage, and the room that the row has. */
const CROWD = {
  first: 3,
  most: { wide: 12, narrow: 7 },
  pitch: { wide: 22, narrow: 18 },
  y: TOP - 19,
} as const;

interface Props {
  readonly input: FrameInput;
  readonly story: Story;
}

function Network({ input: { lang, layout }, story }: Props) {
  const { right, pmx1RightX, branchX, cableYs, qdevice, scissors, middle } = layoutOf(layout);
  const cut = story.hasLostPower ? 0 : eased(story.nowS, 0, MOVE_S);
  const junction = { x: branchX, y: cableYs[0] };
  return (
    <>
      {cableYs.map((y, at) => {
        const branch = { x: branchX, y };
        return (
          <Fragment key={y}>
            <Cable route={[{ x: pmx1RightX, y }, branch]} cut={cut} plugs="start" />
            <Cable route={[{ x: right.x, y }, branch]} plugs="start" />
            {layout === 'wide' && !story.wasMaster && (
              <Label x={right.x - 12} y={y - 8} anchor="end" colour="muted">
                {at === 0 ? 'LAN' : liveFigureTexts(lang)('heartbeats')}
              </Label>
            )}
          </Fragment>
        );
      })}
      <Cable route={[junction, qdevice]} plugs="none" />
      <circle cx={junction.x} cy={junction.y} r={4} fill="var(--cable)" />
      <QDevice {...qdevice} scale={0.85} />
      <Label x={layout === 'wide' ? qdevice.x : middle} y={qdevice.y - 25} colour="muted">
        QDevice
      </Label>
      {story.nowS < 0 && (
        <path
          d={`M${scissors.x} ${cableYs[0] - 12}V${scissors.y}`}
          stroke="var(--line-strong)"
          stroke-dasharray="3 4"
        />
      )}
    </>
  );
}

function FailingNode({ input: { lang, layout }, story }: Props) {
  const [text, common] = [failoverTexts(lang), liveFigureTexts(lang)];
  const { left } = layoutOf(layout);
  const { nowS, noticedS, resetS, hasLostPower, phase } = story;
  const stoppedS = hasLostPower ? -MOVE_S : resetS;
  const looks = [
    { applies: hasLostPower, state: 'off', tone: 'unknown', text: common('server.off') },
    { applies: nowS >= resetS, state: 'fenced', tone: 'fenced', text: common('server.fenced') },
    { applies: nowS >= noticedS, state: 'blocked', tone: 'blocked', text: common('server.blocked') },
  ] as const;
  const look = looks.find(({ applies }) => applies);
  const shops = [
    { applies: nowS >= stoppedS, status: common('shop.closed'), tone: 'unknown' },
    { applies: phase === 'twice', status: text('shop.twice'), tone: 'failed' },
    { applies: nowS >= 0, status: text('shop.stillRuns'), tone: 'healthy' },
  ] as const;
  const { status, tone } = shops.find(({ applies }) => applies) ?? { status: common('shop.open') };
  return (
    <>
      <Server
        {...left}
        name="PMX1"
        state={look?.state}
        badge={look ?? { tone: 'healthy', text: common('server.quorate') }}
      />
      <LabelledShop
        layout={layout}
        status={status}
        tone={tone}
        server={left}
        open={1 - eased(nowS, stoppedS, MOVE_S)}
      />
    </>
  );
}

function Survivor({ input: { lang, layout }, story }: Props) {
  const [text, common] = [failoverTexts(lang), liveFigureTexts(lang)];
  const { right } = layoutOf(layout);
  const { nowS, noticedS, startedS, openS, phase, wasMaster } = story;
  const booting = { status: common('shop.starting'), tone: 'degraded' } as const;
  const shops = {
    renewing: { status: common('shop.notStarted') },
    draining: { status: text('shop.waits') },
    reset: { status: text('shop.waits') },
    expired: nowS < startedS ? { status: text(wasMaster ? 'shop.waits' : 'shop.mayStart') } : booting,
    twice: { status: text('shop.twice'), tone: 'failed' },
    open: { status: common('shop.open') },
  } as const;
  const thoughts = { renewing: 'doubt', draining: 'doubt', reset: 'blind' } as const;
  const isWaiting = phase === 'renewing' || phase === 'draining' || phase === 'reset';
  const doubt = isWaiting ? 'degraded' : undefined;
  const verdict = wasMaster && nowS < startedS ? 'master' : 'sure';
  const opened = eased(nowS, openS, MOVE_S);
  return (
    <>
      <Server {...right} name="PMX2" badge={{ tone: 'healthy', text: common('server.quorate') }} />
      <LabelledShop
        layout={layout}
        {...shops[phase]}
        server={right}
        open={linear(nowS, startedS, openS - startedS)}
      />
      <Bubble
        x={right.x + right.width / 2}
        y={TOP - 3}
        shift={layout === 'wide' ? 0 : -26}
        tone={phase === 'twice' ? 'failed' : doubt}
        opacity={eased(nowS, noticedS - MOVE_S, MOVE_S) - eased(nowS, openS, MOVE_S / 2)}
      >
        {text(`thought.${isWaiting ? thoughts[phase] : verdict}`)}
      </Bubble>
      <Customers x={shopFrontOf(right, layout).x} y={CROWD.y - 2} opacity={opened} />
    </>
  );
}

/** The row of customers who are turned away grows for as long as the shop is down. */
function Crowd({ input: { lang, layout }, story: { nowS, axisS } }: Props) {
  const isDown = nowS >= 0;
  const most = CROWD.most[layout];
  const everyS = axisS / (most - CROWD.first + 1);
  const arrivalOf = (at: number) =>
    at < CROWD.first ? 1 : eased(nowS, (at - CROWD.first + 1) * everyS, MOVE_S);
  return (
    <>
      <Label x={6} y={isDown ? 13 : 30} anchor="start" colour={isDown ? 'failed' : 'muted'}>
        {isDown ? failoverTexts(lang)('turnedAway') : liveFigureTexts(lang)('customers')}
      </Label>
      {Array.from({ length: most }, (_, at) => (
        <Customer
          key={at}
          x={18 + at * CROWD.pitch[layout] + 10 * (1 - arrivalOf(at))}
          y={CROWD.y}
          state={isDown ? 'turnedAway' : 'shopping'}
          opacity={arrivalOf(at)}
        />
      ))}
    </>
  );
}

/** The children stand below the servers. */
export function FailoverDrawing({ children, ...props }: Props & { readonly children: ComponentChildren }) {
  const { nowS, openS } = props.story;
  const { stopwatch } = layoutOf(props.input.layout);
  return (
    <>
      <Network {...props} />
      <FailingNode {...props} />
      <Survivor {...props} />
      <Countdowns {...props} />
      <Crowd {...props} />
      <Stopwatch {...stopwatch} seconds={Math.max(0, Math.min(nowS, openS))} opacity={linear(nowS, -2, 2)} />
      {children}
    </>
  );
}
