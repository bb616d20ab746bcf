/** The previews' drawings of a cluster. Each is 320 by 320 units. */
import type { ComponentChildren } from 'preact';
import { ReportPicture } from '#site/landing/ReportPicture.tsx';
import { previewTexts } from '#site/page/link-preview.ts';
import { At } from '#widgets/ui/drawings/cast/At.tsx';
import { Cable, Heart, LanPath } from '#widgets/ui/drawings/cast/Cable.tsx';
import { Customer, Customers } from '#widgets/ui/drawings/cast/Customer.tsx';
import { Disk, Order } from '#widgets/ui/drawings/cast/Disk.tsx';
import { HaMark } from '#widgets/ui/drawings/cast/HaMark.tsx';
import { QDevice } from '#widgets/ui/drawings/cast/QDevice.tsx';
import { Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { EmptyLot, Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import { Vote } from '#widgets/ui/drawings/cast/Vote.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { Arrow } from './parts.tsx';

const WIDTH = 124;
const MIDDLE = WIDTH / 2;
const [LEFT, RIGHT] = [2, 194];

const linkAt = (y: number) =>
  [
    { x: LEFT + WIDTH, y },
    { x: RIGHT, y },
  ] as const;

/** The QDevice below two servers that end at `top`. */
function ThirdVote({ top, y, isForRight }: { top: number; y: number; isForRight?: boolean }) {
  const routeFrom = (x: number) =>
    [
      { x, y: top },
      { x, y },
      { x: 160, y },
    ] as const;
  return (
    <>
      <LanPath route={routeFrom(LEFT + MIDDLE)} tone={isForRight ? 'unknown' : 'healthy'} />
      <LanPath route={routeFrom(RIGHT + MIDDLE)} tone="healthy" />
      <QDevice x={160} y={y} scale={1.15} />
    </>
  );
}

export function CutCable() {
  const text = previewTexts(useLang());
  const box = { y: 66, width: WIDTH, height: 162 };
  return (
    <>
      <ThirdVote top={228} y={282} isForRight />
      <Vote x={RIGHT + MIDDLE - 26} y={282} from="qdevice" scale={1.1} />
      <Cable route={linkAt(140)} cut={1} tone="failed" weight={4} />
      <path d="M160 128v-16M149 131l-8-12M171 131l8-12" stroke="var(--failed)" stroke-width={3} />
      <Server
        {...box}
        x={LEFT}
        name="PMX1"
        state="fenced"
        badge={{ tone: 'fenced', text: text('label.fenced') }}
      >
        <Shop x={MIDDLE} y={50} open={0} scale={1.2} />
      </Server>
      <Server {...box} x={RIGHT} name="PMX2" badge={{ tone: 'healthy', text: text('label.quorate') }}>
        <Shop x={MIDDLE} y={50} open={1} scale={1.2} />
      </Server>
      <Customers x={RIGHT + MIDDLE} y={36} scale={1.35} />
    </>
  );
}

export function DualNode() {
  return (
    <>
      <ThirdVote top={250} y={288} />
      <Cable route={linkAt(128)} />
      <Heart x={160} y={129} scale={1.8} />
      {[LEFT, RIGHT].map((x, at) => (
        <Server key={x} x={x} y={52} width={WIDTH} height={198} name={`PMX${at + 1}`}>
          {at === 0 ? (
            <Shop x={MIDDLE} y={46} open={1} scale={1.1} />
          ) : (
            <EmptyLot x={MIDDLE} y={46} scale={1.1} />
          )}
          <Disk x={12} y={134} width={100} height={54}>
            {(at === 0 ? [1, 2, 3] : [1, 2]).map((number) => (
              <Order key={number} x={number * 28 - 6} y={32} number={number} />
            ))}
          </Disk>
        </Server>
      ))}
      <HaMark x={LEFT + 104} y={156} scale={0.9} />
      <Arrow path="M134 230h52" x={186} y={230} degrees={0} />
      <Order x={158} y={206} number={3} />
      <Customers x={LEFT + MIDDLE} y={26} scale={1.2} />
    </>
  );
}

export function Failover() {
  const text = previewTexts(useLang());
  const box = { y: 62, width: WIDTH, height: 148 };
  return (
    <>
      <ThirdVote top={210} y={246} isForRight />
      <Cable route={linkAt(146)} tone="unknown" />
      <Server
        {...box}
        x={LEFT}
        name="PMX1"
        state="off"
        badge={{ tone: 'failed', text: text('label.noPower') }}
      >
        <EmptyLot x={MIDDLE} y={43} scale={1.2} />
      </Server>
      <Server {...box} x={RIGHT} name="PMX2" badge={{ tone: 'healthy', text: text('label.running') }}>
        <Shop x={MIDDLE} y={48} open={1} scale={1.2} />
      </Server>
      <Arrow path="M70 52Q160-18 250 52" x={250} y={52} degrees={40} />
      <circle cx={160} cy={22} r={27} fill="var(--sunken)" />
      <HaMark x={160} y={22} scale={1.3} />
      <g stroke-width={9}>
        <path d="M74 298H312" stroke="var(--line)" />
        <path d="M74 298H240" stroke="var(--accent)" />
      </g>
      <circle cx={240} cy={298} r={10} fill="var(--panel)" stroke="var(--accent)" stroke-width={4} />
      <circle cx={29} cy={298} r={25} fill="var(--accent)" />
      <path d="M21 285v26l22-13z" fill="var(--on-accent)" />
    </>
  );
}

export function Puzzle() {
  const text = previewTexts(useLang());
  const box = { y: 66, width: WIDTH, height: 162 };
  return (
    <>
      <ThirdVote top={228} y={282} isForRight />
      <Cable route={linkAt(140)} tone="unknown" />
      <Server
        {...box}
        x={LEFT}
        name="PMX1"
        state="off"
        badge={{ tone: 'failed', text: text('label.noPower') }}
      >
        <Shop x={MIDDLE} y={50} open={0} scale={1.2} />
      </Server>
      <Server {...box} x={RIGHT} name="PMX2" />
      <text
        x={RIGHT + MIDDLE}
        y={194}
        text-anchor="middle"
        style={{ fill: 'var(--accent)', fontSize: 96, fontWeight: 700 }}
      >
        ?
      </text>
      <Customers x={160} y={36} scale={1.35} />
    </>
  );
}

function Screen({ children }: { children: ComponentChildren }) {
  return (
    <>
      <rect
        x={4}
        y={12}
        width={312}
        height={232}
        rx={8}
        fill="var(--panel)"
        stroke="var(--metal)"
        stroke-width={5}
      />
      <At x={51} y={18} scale={0.68}>
        {children}
      </At>
    </>
  );
}

export function Audience() {
  return (
    <>
      <Screen>
        <DualNode />
      </Screen>
      {[64, 128, 192, 256].map((x) => (
        <Customer key={x} x={x} y={266} scale={1.7} state="background" />
      ))}
      {[32, 96, 160, 224, 288].map((x) => (
        <Customer key={x} x={x} y={286} scale={2} />
      ))}
    </>
  );
}

export function Report() {
  return (
    <>
      <Cable route={linkAt(80)} />
      {[LEFT, RIGHT].map((x, at) => (
        <Server
          key={x}
          x={x}
          y={10}
          width={WIDTH}
          height={124}
          name={`PMX${at + 1}`}
          state={at ? 'off' : 'blocked'}
        >
          {at ? <EmptyLot x={MIDDLE} y={43} /> : <Shop x={MIDDLE} y={43} open={0} tone="blocked" />}
        </Server>
      ))}
      <At x={0} y={150}>
        <ReportPicture />
      </At>
    </>
  );
}
