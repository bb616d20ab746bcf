/** The dual node on the talk's first slide. */
import { Cable, LanPath } from '#widgets/ui/drawings/cast/Cable.tsx';
import { Customers } from '#widgets/ui/drawings/cast/Customer.tsx';
import { Disk } from '#widgets/ui/drawings/cast/Disk.tsx';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { QDevice } from '#widgets/ui/drawings/cast/QDevice.tsx';
import { Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { Shop } from '#widgets/ui/drawings/cast/Shop.tsx';

const SERVER = { y: 40, width: 124, height: 154 } as const;
const [LEFT, RIGHT] = [4, 192];
const QDEVICE = { x: 160, y: 222 } as const;

export function TitlePicture() {
  return (
    <Picture width={320} height={246}>
      <Customers x={LEFT + SERVER.width / 2} y={19} />
      <Cable
        route={[
          { x: LEFT + SERVER.width, y: 130 },
          { x: RIGHT, y: 130 },
        ]}
      />
      {[LEFT, RIGHT].map((x, at) => {
        const middle = x + SERVER.width / 2;
        return (
          <g key={x}>
            <LanPath
              route={[{ x: middle, y: SERVER.y + SERVER.height }, { x: middle, y: QDEVICE.y }, QDEVICE]}
            />
            <Server {...SERVER} x={x} name={`PMX${at + 1}`}>
              <Shop x={SERVER.width / 2} y={41} open={at === 0 ? 1 : 0} />
              <Disk x={20} y={119} width={SERVER.width - 40} height={27} />
            </Server>
          </g>
        );
      })}
      <QDevice {...QDEVICE} />
    </Picture>
  );
}
