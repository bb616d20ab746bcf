/** The pictures of the course's parts, on the landing page and in the list of labs. Together they tell the shop's story. */
import type { ComponentChildren } from 'preact';
import type { Lang } from '#i18n/language.ts';
import { OUTAGE } from '#widgets/figures/availability/outages.tsx';
import { Block } from '#widgets/ui/drawings/cast/Block.tsx';
import { Cable, Heart } from '#widgets/ui/drawings/cast/Cable.tsx';
import { Customers } from '#widgets/ui/drawings/cast/Customer.tsx';
import { Disk } from '#widgets/ui/drawings/cast/Disk.tsx';
import type { Route } from '#widgets/ui/drawings/cast/geometry.ts';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { QDevice } from '#widgets/ui/drawings/cast/QDevice.tsx';
import { Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { EmptyLot, Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import type { PartPictureName } from '../course/course-schema.ts';
import { HA_TIMEOUTS } from '../figures/worked/failover-plan.ts';

const SERVER = { y: 48, width: 116, height: 122 };
const [LEFT, RIGHT] = [4, 200];
const SHOP = { x: SERVER.width / 2, y: 42 };
const QDEVICE = { x: 160, y: 24 };

const cableToQDevice = (x: number): Route => [{ x, y: SERVER.y }, { x, y: QDEVICE.y }, QDEVICE];

export const Arrow = ({ y }: { readonly y: number }) => (
  <path d={`M132 ${y}h56m-8-7l8 7l-8 7`} fill="none" stroke="var(--ink)" stroke-width={2.5} />
);

const cluster = () => (
  <>
    <Customers x={LEFT + SHOP.x} y={28} />
    <Cable
      route={[
        { x: LEFT + SERVER.width, y: 120 },
        { x: RIGHT, y: 120 },
      ]}
    />
    <Heart x={160} y={120} scale={1.6} />
    <Server {...SERVER} x={LEFT} name="PMX1">
      <Shop {...SHOP} open={1} />
    </Server>
    <Server {...SERVER} x={RIGHT} name="PMX2">
      <EmptyLot {...SHOP} />
    </Server>
  </>
);

const availability = (lang: Lang) =>
  OUTAGE.frame({ time: 0, actions: [], lang, layout: 'narrow', timeouts: HA_TIMEOUTS }).picture;

const zfs = () => (
  <>
    {[LEFT, RIGHT].map((x) => (
      <Disk key={x} x={x} y={16} width={SERVER.width} height={154}>
        {['A', 'B', 'C'].map((name, row) => (
          <Block
            key={name}
            x={SHOP.x}
            y={42 + row * 39}
            width={72}
            height={31}
            size={17}
            state={x === RIGHT && row === 1 ? 'damaged' : 'stored'}
          >
            {name}
          </Block>
        ))}
      </Disk>
    ))}
    <Block x={160} y={72} width={44} height={28} size={17} state="new">
      B
    </Block>
    <Arrow y={99} />
  </>
);

const failover = () => (
  <>
    <Cable route={cableToQDevice(LEFT + SHOP.x)} plugs="start" tone="unknown" />
    <Cable route={cableToQDevice(RIGHT + SHOP.x)} plugs="start" />
    <QDevice {...QDEVICE} />
    <Server {...SERVER} x={LEFT} name="PMX1" state="off">
      <EmptyLot {...SHOP} />
    </Server>
    <Server {...SERVER} x={RIGHT} name="PMX2">
      <Shop {...SHOP} open={1} />
    </Server>
    <Arrow y={124} />
  </>
);

const PICTURES: Readonly<Record<PartPictureName, (lang: Lang) => ComponentChildren>> = {
  cluster,
  availability,
  zfs,
  failover,
};

/** The text beside the picture says the same, so a screen reader skips it. */
export function PartPicture({ name }: { readonly name: PartPictureName }) {
  const lang = useLang();
  return (
    <Picture width={320} height={182}>
      {PICTURES[name](lang)}
    </Picture>
  );
}
