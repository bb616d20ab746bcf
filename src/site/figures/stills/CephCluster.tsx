/** Three nodes, each with a monitor and two OSDs. One storage lies across all of their disks. */
import { POOL_SIZE } from '#course/models/architecture/ceph-model.ts';
import { At } from '#widgets/ui/drawings/cast/At.tsx';
import { Cable } from '#widgets/ui/drawings/cast/Cable.tsx';
import { Disk, Order } from '#widgets/ui/drawings/cast/Disk.tsx';
import type { Box, Route } from '#widgets/ui/drawings/cast/geometry.ts';
import { Badge, Label } from '#widgets/ui/drawings/cast/Label.tsx';
import { NetworkSwitch, Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { EmptyLot, Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { type Layout, WIDTHS } from '#widgets/ui/live-figure/figure.ts';
import { figureTexts } from '../figure-texts.ts';
import { Still } from '../live/Still.tsx';

const TOP = 44;
const SWITCH = { y: 12, width: 72 };
const DISK_HEIGHT = 72;
const PLANS = {
  wide: {
    server: { width: 182, height: 214, pitch: 200 },
    shopX: 54,
    monitor: { x: 138, y: 72 },
    disks: [10, 95].map((x) => ({ x, y: 132, width: 77, height: DISK_HEIGHT })),
    storageTop: 123,
  },
  narrow: {
    server: { width: 98, height: 316, pitch: 105 },
    shopX: 49,
    monitor: { x: 49, y: 133 },
    disks: [162, 238].map((y) => ({ x: 10, y, width: 78, height: DISK_HEIGHT })),
    storageTop: 154,
  },
} as const;
const HEIGHTS = { wide: 364, narrow: 466 };

/** The nodes, and on which of its two OSDs each keeps its copy of the order. */
const NODES = [
  { name: 'PMX1', copyOn: 0 },
  { name: 'PMX2', copyOn: 1 },
  { name: 'PMX3', copyOn: 0 },
] as const;

function serverOf(layout: Layout, at: number): Box {
  const { width, height, pitch } = PLANS[layout].server;
  return { x: WIDTHS[layout] / 2 + (at - 1) * pitch - width / 2, y: TOP, width, height };
}

function uplinkOf(layout: Layout, at: number): Route {
  const { x, y, width } = serverOf(layout, at);
  const port = { x: x + width / 2, y };
  const side = at - 1;
  if (side === 0) return [port, { ...port, y: SWITCH.y + 11 }];
  const onSwitch = { x: WIDTHS[layout] / 2 + (side * SWITCH.width) / 2, y: SWITCH.y };
  return [port, { ...port, y: SWITCH.y }, onSwitch];
}

/** A folded map, which is what a monitor keeps, with its name. */
function Monitor({ layout }: { readonly layout: Layout }) {
  const isWide = layout === 'wide';
  return (
    <At {...PLANS[layout].monitor}>
      <At x={isWide ? 0 : -22} y={0} scale={isWide ? 1 : 0.6}>
        <g stroke="var(--cable)" stroke-width={1.8}>
          <path d="M-21-13l14-5l14 5l14-5v31l-14 5l-14-5l-14 5z" fill="var(--panel)" />
          <path d="M-7-18l14 5v31l-14-5z" fill="var(--shutter)" />
        </g>
      </At>
      <Label x={isWide ? 0 : 16} y={isWide ? 38 : 5}>
        MON
      </Label>
    </At>
  );
}

/** The outline around the disks of all nodes, and below them the names of the storages. */
function Storage({ layout }: { readonly layout: Layout }) {
  const text = figureTexts(useLang());
  const { server, storageTop } = PLANS[layout];
  const [middle, bottom] = [WIDTHS[layout] / 2, TOP + server.height];
  return (
    <>
      <rect
        x={1}
        y={TOP + storageTop}
        width={WIDTHS[layout] - 2}
        height={server.height - storageTop + 56}
        rx={12}
        fill="var(--data-sector)"
        fill-opacity={0.1}
        stroke="var(--data-sector)"
        stroke-width={1.5}
      />
      <Label x={middle} y={bottom + 25} colour="data-sector" isBold>
        {text('ceph.shared')}
      </Label>
      <Label x={middle} y={bottom + 44}>
        {text('ceph.storages')}
      </Label>
    </>
  );
}

export function CephCluster() {
  const text = figureTexts(useLang());
  const values = { copies: POOL_SIZE };
  const draw = (layout: Layout) => {
    const { shopX, disks } = PLANS[layout];
    const nodes = NODES.map((node, at) => ({ ...node, at, box: serverOf(layout, at) }));
    return (
      <>
        <NetworkSwitch x={WIDTHS[layout] / 2} {...SWITCH} />
        {nodes.map(({ name, at, box }) => (
          <g key={name}>
            <Cable route={uplinkOf(layout, at)} plugs={at === 1 ? 'start' : 'both'} />
            <Server {...box} name={name}>
              {at === 0 && <Shop x={shopX} y={42} open={1} />}
              {at > 0 && <EmptyLot x={shopX} y={42} />}
              <Monitor layout={layout} />
            </Server>
          </g>
        ))}
        <Storage layout={layout} />
        {nodes.map(({ name, at, box, copyOn }) => (
          <At key={name} x={box.x} y={box.y}>
            {disks.map((disk, slot) => (
              <Disk key={slot} {...disk} label={`osd.${2 * at + slot}`}>
                {slot === copyOn && <Order x={disk.width / 2} y={51} number={1} />}
              </Disk>
            ))}
          </At>
        ))}
        <Badge x={WIDTHS[layout] / 2} y={HEIGHTS[layout] - 25} tone="healthy">
          {text('ceph.healthy', values)}
        </Badge>
      </>
    );
  };
  const description = `${text('ceph.desc', values)} ${text('ceph.healthyDesc')}`;
  return <Still heights={HEIGHTS} description={description} draw={draw} />;
}
