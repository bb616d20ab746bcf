/** Five parts in series, from the UPS to the shop, and a second switch in parallel with the first. */
import { At } from '#widgets/ui/drawings/cast/At.tsx';
import { type Point, pathThrough } from '#widgets/ui/drawings/cast/geometry.ts';
import { Label } from '#widgets/ui/drawings/cast/Label.tsx';
import { NetworkSwitch, Server } from '#widgets/ui/drawings/cast/Server.tsx';
import { Shop } from '#widgets/ui/drawings/cast/Shop.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { type Layout, WIDTHS } from '#widgets/ui/live-figure/figure.ts';
import { figureTexts } from '../figure-texts.ts';
import { Still } from '../live/Still.tsx';
import { chain } from '../worked/chain-values.ts';
import { percent, workedText } from '../worked/worked-value.ts';
import { workedValue } from '../worked/worked-values.ts';

function Ups() {
  return (
    <>
      <rect x={-20} y={-27} width={40} height={54} rx={6} fill="var(--metal)" />
      <circle cx={-10} cy={-17} r={3} fill="var(--light)" />
      <path d="M4-12L-8 6H-1L-4 19L8 1H1z" fill="var(--on-metal)" />
    </>
  );
}

/** The layer on which the guests stand. */
function Hypervisor() {
  return (
    <g stroke="var(--cable)" stroke-width={1.8}>
      <path d="M-34 8L0-8L34 8L0 24z" fill="var(--metal)" />
      <path d="M-34 0L0-16L34 0L0 16z" fill="var(--shutter)" />
      <path d="M-34-8L0-24L34-8L0 8z" fill="var(--panel)" />
    </g>
  );
}

/** Each shape is centred on the origin. An availability has as many decimals as in the lesson's text. */
const PARTS = [
  { name: 'ups', decimals: 2, shape: <Ups /> },
  { name: 'switch', decimals: 2, shape: <NetworkSwitch x={0} y={0} /> },
  { name: 'server', decimals: 4, shape: <Server x={-42} y={-30} width={84} height={58} name="PMX1" /> },
  { name: 'hypervisor', decimals: 2, shape: <Hypervisor /> },
  { name: 'application', decimals: 1, shape: <Shop x={0} y={-32} scale={0.9} open={1} /> },
] as const;

const PLANS = {
  wide: {
    placeOf: (at: number): Point => ({ x: 48 + at * 122, y: 84 }),
    /** Where a part's name is, from its centre. */
    label: { x: 0, y: -65, anchor: 'middle' },
    second: { x: 170, y: 140, label: { x: 0, y: 32, anchor: 'middle' } },
    bypass: [
      { x: 109, y: 84 },
      { x: 109, y: 140 },
      { x: 231, y: 140 },
      { x: 231, y: 84 },
    ],
  },
  narrow: {
    placeOf: (at: number): Point => ({ x: 148, y: 32 + at * 84 }),
    label: { x: 52, y: -3, anchor: 'start' },
    second: { x: 50, y: 116, label: { x: 0, y: 64, anchor: 'middle' } },
    bypass: [
      { x: 148, y: 80 },
      { x: 50, y: 80 },
      { x: 50, y: 150 },
      { x: 148, y: 150 },
    ],
  },
} as const;
const HEIGHTS = { wide: 262, narrow: 472 };

interface ValueProps extends Point {
  readonly name: string;
  readonly value: string;
  readonly anchor?: 'start' | 'middle';
}

function NamedValue({ name, value, y, ...place }: ValueProps) {
  return (
    <>
      <Label {...place} y={y}>
        {name}
      </Label>
      <Label {...place} y={y + 19} isBold>
        {value}
      </Label>
    </>
  );
}

export function Chain() {
  const lang = useLang();
  const text = figureTexts(lang);
  const parts = PARTS.map((part) => ({
    ...part,
    value: workedText(lang, percent(1 - chain[part.name], part.decimals)),
  }));
  const values = Object.fromEntries(parts.map(({ name, value }) => [name, value]));
  const whole = workedText(lang, workedValue('chain/chain.a'));
  const twoSwitches = workedText(lang, workedValue('chain/chain-two-switches.a'));
  const draw = (layout: Layout) => {
    const { placeOf, label, second, bypass } = PLANS[layout];
    const [width, totalsY] = [WIDTHS[layout], HEIGHTS[layout] - 34];
    return (
      <>
        <g fill="none" stroke="var(--cable)" stroke-width={3}>
          <path d={pathThrough([placeOf(0), placeOf(parts.length - 1)])} />
          <path d={pathThrough(bypass)} stroke-width={2} stroke-dasharray="4 6" />
        </g>
        {parts.map(({ name, shape, value }, at) => (
          <At key={name} {...placeOf(at)}>
            {shape}
            <NamedValue {...label} name={text(`chain.${name}`)} value={value} />
          </At>
        ))}
        <At x={second.x} y={second.y}>
          <NetworkSwitch x={0} y={0} />
          <NamedValue {...second.label} name={text('chain.second')} value={values.switch ?? ''} />
        </At>
        <path d={`M8 ${totalsY - 23}H${width - 8}`} stroke="var(--line)" />
        <NamedValue x={width * 0.25} y={totalsY} name={text('chain.series')} value={whole} />
        <NamedValue x={width * 0.72} y={totalsY} name={text('chain.withSecond')} value={twoSwitches} />
      </>
    );
  };
  const description = text('chain.desc', { ...values, whole, twoSwitches });
  return <Still heights={HEIGHTS} description={description} draw={draw} />;
}
