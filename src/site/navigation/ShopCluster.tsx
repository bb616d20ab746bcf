/** The shop's finished cluster, with a group for each piece that a lesson gives it. */
import type { ComponentChildren } from 'preact';
import { Cable, Heart, LanPath } from '#widgets/ui/drawings/cast/Cable.tsx';
import { Disk } from '#widgets/ui/drawings/cast/Disk.tsx';
import type { Route } from '#widgets/ui/drawings/cast/geometry.ts';
import { Badge } from '#widgets/ui/drawings/cast/Label.tsx';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { QDevice } from '#widgets/ui/drawings/cast/QDevice.tsx';
import { Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import type { ClusterPiece } from '../course/course-schema.ts';
import { Arrow } from './part-pictures.tsx';

const SERVER = { y: 32, width: 116, height: 148 };
const [LEFT, RIGHT] = [4, 200];
const SHOP = { x: SERVER.width / 2, y: 39 };
const DISK = { y: 115, width: 34, height: 27 };
const QDEVICE = { x: 160, y: 23 };

const link = (y: number): Route => [
  { x: LEFT + SERVER.width, y },
  { x: RIGHT, y },
];
const toQDevice = (x: number): Route => [
  { x, y: SERVER.y },
  { x, y: 14 },
  { ...QDEVICE, y: 14 },
];

/** A piece is missing until `client/growing-cluster.ts` finds its lesson done. */
const Piece = ({ name, children }: { readonly name: ClusterPiece; readonly children: ComponentChildren }) => (
  <g data-piece={name} data-missing>
    {children}
  </g>
);

const disks = (
  <>
    <Disk {...DISK} x={21} />
    <Piece name="mirror">
      <Disk {...DISK} x={61} />
    </Piece>
  </>
);

export const ShopCluster = () => (
  <Picture width={320} height={194}>
    <Piece name="qdevice">
      <LanPath route={toQDevice(LEFT + SHOP.x)} />
      <LanPath route={toQDevice(RIGHT + SHOP.x)} />
      <QDevice {...QDEVICE} />
    </Piece>
    <Piece name="link">
      <Cable route={link(108)} />
    </Piece>
    <Piece name="server">
      <Cable route={link(82)} />
      <Server {...SERVER} x={RIGHT} name="PMX2">
        {disks}
      </Server>
    </Piece>
    <Server {...SERVER} x={LEFT} name="PMX1">
      <Shop {...SHOP} open={1} />
      {disks}
    </Server>
    <Piece name="heartbeat">
      <Heart x={160} y={82} scale={1.6} />
    </Piece>
    <Piece name="replica">
      <Arrow y={158} />
      <Shop x={RIGHT + SHOP.x} y={SERVER.y + SHOP.y} open={0} />
    </Piece>
    <Piece name="ha">
      <Badge x={160} y={134} tone="healthy">
        HA
      </Badge>
    </Piece>
  </Picture>
);
