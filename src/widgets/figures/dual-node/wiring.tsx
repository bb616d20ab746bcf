/** The wiring plan of the finished dual node. Each port has a lane of its own: a row, or on a phone a column. */
import {
  Cable,
  Customers,
  type Figure,
  Heart,
  Label,
  type Lang,
  liveFigureTexts,
  momentAt,
  NetworkSwitch,
  QDevice,
  Server,
  useLang,
} from '../authoring.ts';
import { dualNodeTexts } from './texts.ts';
import {
  type Addresses,
  Bond,
  Interface,
  Lanes,
  NODE_NAMES,
  type PlanProps,
  Plate,
} from './wiring-parts.tsx';

/** The bond comes first, then Corosync's links, which count from 0. */
function interfaceName(lang: Lang, at: number): string {
  return at === 0 ? dualNodeTexts(lang)('wiring.bond') : `Link ${at - 1}`;
}

const hostOf = ({ qdevice }: Addresses): string => `${qdevice.name}\n${qdevice.address}`;

const WIDE = { rows: [128, 192, 250, 296, 350], top: 72, height: 304, width: 140, middle: 300 } as const;

function WidePlan({ addresses }: PlanProps) {
  const lang = useLang();
  const text = dualNodeTexts(lang);
  const { rows, top, height, width, middle } = WIDE;
  const [lan1, lan2, link0, link1, replication] = rows;
  const sides = [
    { x: 4, portX: 4 + width, labelX: 64 },
    { x: 596 - width, portX: 596 - width, labelX: 536 },
  ] as const;
  const bondY = (lan1 + lan2) / 2;
  const qdevice = { x: middle + 34, y: 46 };
  const customers = { x: middle - 74, y: 46 };
  const uplinkX = middle + 40;
  return (
    <>
      {sides.map(({ x, portX, labelX }, node) => (
        <g key={x}>
          <Server x={x} y={top} width={width} height={height} name={NODE_NAMES[node] ?? ''} />
          <Bond from={{ x: portX, y: lan1 }} to={{ x: portX, y: lan2 }} />
          {[bondY, link0, link1].map((y, at) => (
            <Interface
              key={y}
              x={labelX}
              y={y}
              name={interfaceName(lang, at)}
              address={addresses?.nodes[node]?.[at]}
            />
          ))}
        </g>
      ))}
      <Lanes
        ends={rows.map((y) => [
          { x: sides[0].portX, y },
          { x: sides[1].portX, y },
        ])}
      />
      <Cable route={[{ x: qdevice.x, y: lan1 - 11 }, qdevice]} plugs="start" />
      <Cable
        route={[
          { x: middle - 26, y: lan1 - 11 },
          { x: middle - 26, y: 54 },
          { ...customers, y: 54 },
        ]}
        plugs="start"
      />
      <Customers {...customers} />
      <Label x={customers.x} y={16} colour="muted">
        {liveFigureTexts(lang)('customers')}
      </Label>
      <Cable
        route={[
          { x: uplinkX, y: lan1 + 11 },
          { x: uplinkX, y: lan2 - 11 },
        ]}
      />
      {[lan1, lan2].map((y) => (
        <NetworkSwitch key={y} x={middle} y={y} width={110} />
      ))}
      <QDevice {...qdevice} />
      <Label x={qdevice.x} y={16} isBold>
        QDevice
      </Label>
      <Label x={qdevice.x + 28} y={addresses ? 42 : 51} anchor="start">
        {addresses ? hostOf(addresses) : text('wiring.thirdVote')}
      </Label>
      <Label x={uplinkX - 12} y={bondY + 5} anchor="end" isBold>
        {text('wiring.switches')}
      </Label>
      <Label x={uplinkX + 12} y={bondY + 5} anchor="start">
        {text('wiring.lanSpeed')}
      </Label>
      {[link0, link1].map((y) => (
        <g key={y}>
          <Heart x={middle - 96} y={y} />
          <Heart x={middle + 96} y={y} />
          <Label x={middle} y={y - 9} colour="healthy">
            {`Corosync · ${text('wiring.linkSpeed')}`}
          </Label>
        </g>
      ))}
      <Label x={middle} y={replication - 12}>
        {`${text('wiring.replication').replace('\n', ' ')} · ${text('wiring.replicationSpeed')}`}
      </Label>
    </>
  );
}

const NARROW = {
  columns: [30, 126, 174, 221, 273],
  top: 2,
  height: 96,
  gap: 238,
  addressShifts: [-22, -21, 25],
} as const;

function NarrowPlan({ addresses }: PlanProps) {
  const lang = useLang();
  const text = dualNodeTexts(lang);
  const { columns, top, height, gap } = NARROW;
  const [lan1, lan2, link0, link1, replication] = columns;
  const [upper, lower] = [top + height, top + height + gap];
  const bondX = (lan1 + lan2) / 2;
  const switchY = upper + 148;
  const qdevice = { x: bondX, y: switchY - 54 };
  // The ports stand outside the nodes, so that they do not cover the lower one's name.
  const sides = [
    { y: top, portY: upper, labelY: top + 55 },
    { y: lower + 12, portY: lower, labelY: lower + 68 },
  ] as const;
  return (
    <>
      {sides.map(({ y, portY, labelY }, node) => (
        <g key={y}>
          <Bond from={{ x: lan1, y: portY }} to={{ x: lan2, y: portY }} />
          <Server x={4} y={y} width={312} height={height - 12} name={NODE_NAMES[node] ?? ''} />
          {[bondX, link0 - 5, link1 + 5].map((x, at) => (
            <Interface
              key={x}
              x={x}
              y={labelY}
              shift={NARROW.addressShifts[at]}
              name={interfaceName(lang, at)}
              address={addresses?.nodes[node]?.[at]}
            />
          ))}
        </g>
      ))}
      <Lanes
        ends={columns.map((x) => [
          { x, y: upper },
          { x, y: lower },
        ])}
      />
      <Cable
        route={[{ x: lan1 + 18, y: switchY - 11 }, { x: lan1 + 18, y: qdevice.y }, qdevice]}
        plugs="start"
      />
      <Cable
        route={[
          { x: lan1 + 28, y: switchY },
          { x: lan2 - 28, y: switchY },
        ]}
      />
      {[lan1, lan2].map((x) => (
        <NetworkSwitch key={x} x={x} y={switchY} width={57} />
      ))}
      <QDevice {...qdevice} />
      <Label x={bondX} y={qdevice.y - (addresses ? 60 : 27)} isBold>
        QDevice
      </Label>
      {addresses && (
        <Label x={bondX} y={qdevice.y - 43}>
          {hostOf(addresses)}
        </Label>
      )}
      <Label x={bondX} y={switchY + 29} isBold>
        {text('wiring.switches.short')}
      </Label>
      <Label x={bondX} y={switchY + 63}>
        {text('wiring.lanSpeed')}
      </Label>
      {[link0, link1].map((x) => (
        <Heart key={x} x={x} y={lower - 42} />
      ))}
      <Plate x={(link0 + link1) / 2} y={upper + 72} colour="healthy">
        {`Corosync\n${text('wiring.linkSpeed')}`}
      </Plate>
      <Plate x={replication} y={switchY} colour="ink">
        {`${text('wiring.replication')}\n${text('wiring.replicationSpeed')}`}
      </Plate>
    </>
  );
}

function addressesInWords(lang: Lang, { addresses }: PlanProps): readonly string[] {
  if (!addresses) return [];
  const text = dualNodeTexts(lang);
  const nodes = NODE_NAMES.map((name, at) => {
    const [lan = '', link0 = '', link1 = ''] = addresses.nodes[at] ?? [];
    return text('lab.node', { name, lan, link0, link1 });
  });
  return [...nodes, text('lab.qdevice', addresses.qdevice)];
}

/** The plan as a single still, with the lab's addresses if a lesson's commands use them. */
export function wiringPlan(addresses?: Addresses): Figure {
  const caption = addresses ? 'lab' : 'wiring';
  return {
    texts: (lang) => ({
      title: dualNodeTexts(lang)('wiring.title'),
      description: [dualNodeTexts(lang)('wiring.description'), ...addressesInWords(lang, { addresses })].join(
        ' ',
      ),
    }),
    heights: { wide: WIDE.top + WIDE.height + 4, narrow: NARROW.top + 2 * NARROW.height + NARROW.gap + 6 },
    frame: ({ lang, layout }) => {
      const Plan = layout === 'wide' ? WidePlan : NarrowPlan;
      return {
        picture: <Plan addresses={addresses} />,
        result: dualNodeTexts(lang)(`${caption}.result`),
        detail: dualNodeTexts(lang)(`${caption}.detail`),
      };
    },
    stills: [momentAt(0)],
  };
}
