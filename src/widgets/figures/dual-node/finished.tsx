/** The finished dual node in one picture. Its numbers refer to the list that follows it in the text. */
import { At } from '../../ui/drawings/cast/At.tsx';
import { Cable, Heart, LanPath } from '../../ui/drawings/cast/Cable.tsx';
import { Customers } from '../../ui/drawings/cast/Customer.tsx';
import { Disk, Order, orderSlotOf } from '../../ui/drawings/cast/Disk.tsx';
import type { Point } from '../../ui/drawings/cast/geometry.ts';
import { HaMark } from '../../ui/drawings/cast/HaMark.tsx';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { QDevice, Server } from '../../ui/drawings/cast/Server.tsx';
import { EmptyLot, Shop } from '../../ui/drawings/cast/Shop.tsx';
import { type Figure, type Frame, type FrameInput, WIDTHS } from '../../ui/live-figure/figure.ts';
import { momentAt } from '../../ui/live-figure/time.ts';
import { dualNodeTexts } from './texts.ts';

const SERVER = { y: 74, height: 232 } as const;
const LINK_YS = [140, 164] as const;
const REPLICATION_Y = 262;

function Marker({ number, ...place }: Point & { readonly number: number }) {
  return (
    <At {...place}>
      <circle r={12} fill="var(--ink)" stroke="var(--sunken)" stroke-width={2} />
      <Label x={0} y={5} colour="panel" isBold>
        {String(number)}
      </Label>
    </At>
  );
}

function frame({ lang, layout }: FrameInput): Frame {
  const text = dualNodeTexts(lang);
  const isWide = layout === 'wide';
  const width = isWide ? 206 : 122;
  const middle = WIDTHS[layout] / 2;
  const [first, second] = [2, WIDTHS[layout] - width - 2];
  const [from, to] = [first + width, second];
  const disk = { y: 146, width: width / 2 - 9, height: 76 };
  const orders = isWide ? [1, 2, 3] : [1];
  const mirror = [6, width / 2 + 3].map((x) => (
    <g key={x}>
      <Disk {...disk} x={x} />
      {orders.map((number, at) => (
        <Order key={number} x={orderSlotOf({ ...disk, x }, orders.length, at).x} y={188} number={undefined} />
      ))}
    </g>
  ));
  const markers = [
    { x: first + width / 2, y: SERVER.y + SERVER.height },
    { x: middle, y: REPLICATION_Y + 26 },
    { x: middle, y: LINK_YS[1] + 26 },
    { x: middle + 36, y: 50 },
    { x: first + width / 2 + 44, y: SERVER.y + 98 },
  ];
  return {
    picture: (
      <>
        {[from - 20, to + 20].map((x) => (
          <LanPath
            key={x}
            route={[
              { x, y: SERVER.y },
              { x, y: 26 },
              { x: middle, y: 26 },
            ]}
          />
        ))}
        <QDevice x={middle} y={26} />
        <Customers x={first + width / 2 - 10} y={54} />
        {LINK_YS.map((y) => (
          <g key={y}>
            <Cable
              route={[
                { x: from, y },
                { x: to, y },
              ]}
            />
            <Heart x={middle} y={y} />
          </g>
        ))}
        <Cable
          route={[
            { x: from, y: REPLICATION_Y },
            { x: to, y: REPLICATION_Y },
          ]}
          weight={5}
        />
        <Order x={middle} y={REPLICATION_Y - 6} number={undefined} />
        <Server {...SERVER} x={first} width={width} name="PMX1">
          <Shop x={width / 2 - 10} y={42} open={1} />
          <HaMark x={width / 2 + 42} y={66} />
          <Label x={width / 2} y={136} colour="muted">
            {text('finished.mirror')}
          </Label>
          {mirror}
        </Server>
        <Server {...SERVER} x={second} width={width} name="PMX2">
          <EmptyLot x={width / 2} y={42} />
          <Label x={width / 2} y={136} colour="muted">
            {text('finished.replica')}
          </Label>
          {mirror}
        </Server>
        {isWide && (
          <>
            <Label x={middle - 28} y={55} anchor="end" colour="muted">
              QDevice
            </Label>
            <Label x={middle} y={LINK_YS[0] - 16} colour="muted">
              Corosync
            </Label>
            <Label x={middle} y={REPLICATION_Y - 28} colour="muted">
              {text('finished.replication')}
            </Label>
          </>
        )}
        {markers.map((place, at) => (
          <Marker key={at} {...place} number={at + 1} />
        ))}
      </>
    ),
    result: text('finished.result'),
    detail: text('finished.detail'),
  };
}

export const FINISHED: Figure = {
  texts: (lang) => ({
    title: dualNodeTexts(lang)('finished.title'),
    description: dualNodeTexts(lang)('finished.description'),
  }),
  heights: { wide: 324, narrow: 324 },
  frame,
  stills: [momentAt(0)],
};
