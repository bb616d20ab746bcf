/** The demo's cluster after the failover, above its line of `ha-manager status`. */
import { Cable } from '../../widgets/ui/drawings/cast/Cable.tsx';
import type { Route } from '../../widgets/ui/drawings/cast/geometry.ts';
import { Label } from '../../widgets/ui/drawings/cast/Label.tsx';
import { FONT_SIZE } from '../../widgets/ui/drawings/cast/Picture.tsx';
import { QDevice, Server } from '../../widgets/ui/drawings/cast/Server.tsx';
import { EmptyLot, Shop } from '../../widgets/ui/drawings/cast/Shop.tsx';

const SERVER = { y: 36, width: 112, height: 102 };
const SHOP = { x: SERVER.width / 2, y: 38, scale: 0.82 };
const QDEVICE = { x: 160, y: 18 };

const cableToQDevice = (x: number): Route => [{ x, y: SERVER.y }, { x, y: QDEVICE.y }, QDEVICE];

export function DemoPicture() {
  return (
    <g font-size={FONT_SIZE} stroke-linecap="round" stroke-linejoin="round">
      <Cable route={cableToQDevice(60)} plugs="start" tone="unknown" />
      <Cable route={cableToQDevice(260)} plugs="start" />
      <QDevice {...QDEVICE} scale={0.85} />
      <Label x={160} y={52} colour="muted">
        QDevice
      </Label>
      <Server {...SERVER} x={4} name="PMX1" state="off">
        <EmptyLot {...SHOP} />
      </Server>
      <Server {...SERVER} x={204} name="PMX2">
        <Shop {...SHOP} open={1} />
      </Server>
      <path d="M126 110h68m-7-6l7 6l-7 6" fill="none" stroke="var(--ink)" stroke-width={2} />
      <Label x={160} y={99} colour="muted">
        Failover
      </Label>
      <g font-family="monospace">
        <Label x={160} y={160} colour="muted">
          service vm:100 (PMX2, started)
        </Label>
      </g>
    </g>
  );
}
