/** The demo's cluster on its opening card. The list below it says the same in words. */
import { Cable } from '../../ui/drawings/cast/Cable.tsx';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { Picture } from '../../ui/drawings/cast/Picture.tsx';
import { QDevice } from '../../ui/drawings/cast/QDevice.tsx';
import { Server } from '../../ui/drawings/cast/Server.tsx';
import { Guest, Shop } from '../../ui/drawings/cast/Shop.tsx';

const WIDTH = 340;
const MIDDLE = WIDTH / 2;
const SERVER = { y: 1, width: 128, height: 112 };
const LEFT_EDGE = 1 + SERVER.width;
const RIGHT_EDGE = WIDTH - LEFT_EDGE;
const QDEVICE_Y = 46;
const CABLE_Y = 92;
const GUESTS = [
  { name: 'VM 100', x: 34, Building: Shop },
  { name: 'CT 101', x: 95, Building: Guest },
];

function LevelCable({ y }: { readonly y: number }) {
  return (
    <Cable
      route={[
        { x: LEFT_EDGE, y },
        { x: RIGHT_EDGE, y },
      ]}
      weight={2.5}
    />
  );
}

export function OpeningPicture({ hasGuests }: { readonly hasGuests: boolean }) {
  return (
    <Picture width={WIDTH} height={SERVER.height + 5}>
      <LevelCable y={QDEVICE_Y} />
      <LevelCable y={CABLE_Y} />
      <QDevice x={MIDDLE} y={QDEVICE_Y} scale={0.9} />
      <Label x={MIDDLE} y={QDEVICE_Y - 25}>
        QDevice
      </Label>
      <Server {...SERVER} x={1} name="PMX1">
        {hasGuests &&
          GUESTS.map(({ name, x, Building }) => (
            <g key={name}>
              <Building x={x} y={42} scale={0.62} open={1} />
              <Label x={x} y={103}>
                {name}
              </Label>
            </g>
          ))}
      </Server>
      <Server {...SERVER} x={RIGHT_EDGE} name="PMX2" />
    </Picture>
  );
}
