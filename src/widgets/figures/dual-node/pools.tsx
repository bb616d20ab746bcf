/** Two stills: each node's own pool carries the same name tag, and only replication fills the second one. */
import {
  At,
  BELOW_SHOP,
  type Box,
  Disk,
  type Figure,
  type Frame,
  type FrameInput,
  Label,
  LabelledShop,
  type Layout,
  liveFigureTexts,
  momentAt,
  Order,
  orderSlotOf,
  Server,
  timeOf,
  twoServers,
  useLang,
} from '../authoring.ts';
import { dualNodeTexts } from './texts.ts';

const TOP = 32;
const POOL = { gap: 18, height: 118, inset: 6 } as const;
const NAMES = { pool: 'tank', storage: 'vmdata' } as const;
const ORDERS = [1, 2, 3];

function layoutOf(layout: Layout) {
  const poolY = TOP + BELOW_SHOP[layout] + POOL.gap;
  const servers = twoServers(layout, TOP, poolY + POOL.height + POOL.inset - TOP);
  const poolOf = ({ x, width }: Box): Box => ({
    x: x + POOL.inset,
    y: poolY,
    width: width - 2 * POOL.inset,
    height: POOL.height,
  });
  return { ...servers, poolOf, arrowY: poolY + 76, height: TOP + servers.left.height + 6 };
}

interface PoolProps extends Box {
  readonly holds: 'disk' | 'replica' | 'nothing';
}

function Pool({ holds, x, y, width, height }: PoolProps) {
  const text = dualNodeTexts(useLang());
  const disk = { x: 6, y: 39, width: width - 12, height: 72 };
  const isEmpty = holds === 'nothing';
  return (
    <At x={x} y={y}>
      <rect width={width} height={height} rx={7} fill="none" stroke="var(--cable)" stroke-width={1.5} />
      <At x={width / 2} y={0}>
        <path d="M-46 0l11-12H44v24H-35z" fill="var(--metal)" />
        <circle cx={-33} r={2.5} fill="var(--panel)" />
        <Label x={8} y={5} colour="on-metal" isBold>
          {NAMES.storage}
        </Label>
        <Label x={0} y={31}>
          {text('pools.pool', NAMES)}
        </Label>
      </At>
      <Disk {...disk} label={text(`pools.${holds}`)} state={isEmpty ? 'missing' : 'present'} />
      {!isEmpty &&
        ORDERS.map((number, at) => (
          <Order key={number} {...orderSlotOf(disk, ORDERS.length, at)} number={number} />
        ))}
    </At>
  );
}

function frame(input: FrameInput): Frame {
  const { lang, layout, time } = input;
  const [text, common] = [dualNodeTexts(lang), liveFigureTexts(lang)];
  const { left, right, middle, poolOf, arrowY } = layoutOf(layout);
  const hasReplica = time >= timeOf(input, 'replicate');
  const state = hasReplica ? 'replicated' : 'apart';
  return {
    picture: (
      <>
        <Label x={middle} y={17} size={16} isBold>
          {text(`pools.${state}.label`)}
        </Label>
        <Server {...left} name="PMX1" />
        <Server {...right} name="PMX2" />
        <LabelledShop layout={layout} server={left} open={1} status={common('shop.open')} />
        <LabelledShop
          layout={layout}
          server={right}
          open={0}
          status={hasReplica ? common('shop.notStarted') : text('pools.cannotStart')}
        />
        <Pool {...poolOf(left)} holds="disk" />
        <Pool {...poolOf(right)} holds={hasReplica ? 'replica' : 'nothing'} />
        {hasReplica && (
          <path
            d={`M${left.x + left.width + 8} ${arrowY}H${right.x - 8}m-9-8l9 8l-9 8`}
            fill="none"
            stroke="var(--data-sector)"
            stroke-width={3}
          />
        )}
      </>
    ),
    result: text(`pools.${state}.result`),
    detail: text(`pools.${state}.detail`, NAMES),
  };
}

export const POOLS: Figure = {
  texts: (lang) => ({
    title: dualNodeTexts(lang)('pools.title'),
    description: dualNodeTexts(lang)('pools.description', NAMES),
  }),
  heights: { wide: layoutOf('wide').height, narrow: layoutOf('narrow').height },
  frame,
  stills: [momentAt(0), momentAt(0, { replicate: 0 })],
};
