/** The two pictures of the transaction group widget: the shop with an order in RAM, and the tree on its disks. */
import type { txgAfter } from '#course/models/storage/interrupted-write.ts';
import {
  Badge,
  Block,
  Bubble,
  Customer,
  Label,
  Order,
  Picture,
  Server,
  Shop,
  SvgDisk,
} from '../../../authoring.ts';
import type { PowerCutTexts } from './texts.ts';

export const ORDER = 6;
const SIZE = { width: 320, height: 236 } as const;

interface Props {
  readonly text: PowerCutTexts;
  readonly after: ReturnType<typeof txgAfter>;
  readonly isPowered: boolean;
}

export function ShopPicture({ text, after: { isCommitted, survives, outcome }, isPowered }: Props) {
  const verdict = text(isPowered ? (survives ? 'outcome.safe' : 'outcome.pending') : `outcome.${outcome}`);
  const ram = text(isCommitted ? 'ram.clean' : isPowered ? 'ram.waiting' : 'ram.lost');
  return (
    <Picture {...SIZE} description={`${text('receipt', { order: ORDER })} ${ram} ${verdict}.`}>
      <Bubble x={50} y={96} shift={14}>
        {text('thanks')}
      </Bubble>
      <Order
        x={50}
        y={120}
        scale={1.3}
        number={ORDER}
        state={survives || isPowered ? 'receipt' : 'conflicting'}
      />
      <Customer x={86} y={124} scale={1.3} />
      <Server x={140} y={4} width={176} height={188} name="PMX1" state={isPowered ? 'on' : 'off'}>
        <Shop x={88} y={46} open={Number(isPowered)} />
        <rect x={24} y={130} width={128} height={44} rx={6} fill="none" stroke="var(--line-strong)" />
        <Label x={60} y={157} colour="muted">
          RAM
        </Label>
        {!isCommitted && <Order x={116} y={153} number={ORDER} state={isPowered ? 'single' : 'lost'} />}
      </Server>
      <Badge x={160} y={218} tone={survives ? 'healthy' : isPowered ? 'degraded' : 'failed'}>
        {verdict}
      </Badge>
    </Picture>
  );
}

const LOOKS = {
  live: 'stored',
  written: 'new',
  orphan: 'old',
  previous: 'old',
  torn: 'damaged',
  free: 'free',
} as const;
/** The edges of the old tree. The new tree is their mirror image. */
const EDGES = { root: 'M80 54V98', leaves: 'M80 98L54 146M80 98L160 146' } as const;

export function TreePicture({ text, after, isPowered }: Props) {
  const { isCommitted, isLogged } = after;
  const old = isCommitted ? 'free' : 'live';
  const stateOf = (isWritten: boolean, afterCut: 'orphan' | 'torn') => {
    if (isCommitted) return 'live';
    if (!isWritten) return 'free';
    return isPowered ? 'written' : afterCut;
  };
  const blocks = [
    { x: 80, y: 54, width: 128, name: 'Uberblock 41', state: isCommitted ? 'previous' : 'live' },
    { x: 80, y: 98, width: 92, name: text('pointers'), state: old },
    { x: 54, y: 146, width: 84, name: `1–${ORDER - 1}`, state: old },
    { x: 160, y: 146, width: 84, name: text('prices'), state: 'live' },
    { x: 266, y: 146, width: 84, name: `1–${ORDER}`, state: stateOf(after.hasData, 'orphan') },
    { x: 240, y: 98, width: 92, name: text('pointers'), state: stateOf(after.hasPointers, 'orphan') },
    { x: 240, y: 54, width: 128, name: 'Uberblock 42', state: stateOf(after.hasUberblock, 'torn') },
  ] as const;
  const states = blocks.map(({ name, state }) => `${name}: ${text(`block.${state}`)}`).join(', ');
  const isInLog = isLogged && !isCommitted;
  const edge = (isLive: boolean) => (isLive ? { stroke: 'var(--cable)' } : { 'stroke-dasharray': '3 5' });
  return (
    <Picture
      {...SIZE}
      description={`${text('onDisk')}: ${states}. ${text(isInLog ? 'zil.logged' : 'zil.empty')}`}
    >
      <SvgDisk x={2} y={2} width={316} height={232} label={text('onDisk')} />
      <g stroke="var(--line-strong)" stroke-width={2}>
        <path d={EDGES.root + EDGES.leaves} {...edge(!isCommitted)} />
        <g transform={`matrix(-1 0 0 1 ${SIZE.width} 0)`} {...edge(isCommitted)}>
          {after.hasPointers && <path d={EDGES.leaves + (isCommitted ? EDGES.root : '')} />}
        </g>
      </g>
      {blocks.map(({ name, state, ...box }, at) => (
        <Block key={at} {...box} height={28} state={LOOKS[state]}>
          {name}
        </Block>
      ))}
      {[54, 266].map((x) => (
        <Label key={x} x={x} y={177} colour="muted">
          {text('orders')}
        </Label>
      ))}
      <rect x={70} y={188} width={180} height={36} rx={6} fill="var(--panel)" stroke="var(--line-strong)" />
      <Label x={142} y={211} colour="muted">
        {text('zil')}
      </Label>
      {isInLog && <Order x={228} y={206} number={ORDER} />}
    </Picture>
  );
}
