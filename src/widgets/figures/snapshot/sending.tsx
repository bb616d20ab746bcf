/** The shop's disk on two nodes. The first transfer carries every block, and each later one only what has changed. */
import { Send } from 'lucide-preact';
import { applyToPool, type BlockPool, SNAPSHOTS_MAX } from '../../../course/models/storage/shared-blocks.ts';
import { Block } from '../../ui/drawings/cast/Block.tsx';
import { between, type Point } from '../../ui/drawings/cast/geometry.ts';
import { Label } from '../../ui/drawings/cast/Label.tsx';
import { Server } from '../../ui/drawings/cast/Server.tsx';
import {
  type Action,
  type Figure,
  type Frame,
  type FrameInput,
  type Handle,
  WIDTHS,
} from '../../ui/live-figure/figure.ts';
import { textsOfFigure } from '../../ui/live-figure/texts.ts';
import { eased, momentAt, nextOf } from '../../ui/live-figure/time.ts';
import { snapshotTexts } from './texts.ts';
import { BLOCKS, changeHandle, changeOf, isRewritten, newName, START } from './versions.ts';

/** Blocks cross one after the other, so a transfer takes as long as it is large. */
const BLOCK_S = 1.1;
const SERVER = { y: 4, height: 224 } as const;
const BLOCK = { width: 44, height: 34, size: 17 } as const;

function apply(pool: BlockPool, { name }: Action): BlockPool {
  return name === 'send'
    ? applyToPool(applyToPool(pool, ['snapshot']), ['send'])
    : applyToPool(pool, changeOf(name));
}

function frame({ lang, layout, time, actions }: FrameInput): Frame {
  const text = snapshotTexts(lang);
  const pool = actions.reduce(apply, START);
  const { event, dataset, snapshots } = pool;
  const sent = event.kind === 'sent' ? BLOCKS.filter((_, at) => event.blocks[at]) : [];
  const sentAt = actions.at(-1)?.at ?? 0;
  const arrivedAt = sentAt + sent.length * BLOCK_S;
  const shareOf = (name: string): number => eased(time, sentAt + sent.indexOf(name) * BLOCK_S, BLOCK_S);
  const earlier = snapshots.at(-2)?.births ?? [];
  const received = BLOCKS.map((name, at) =>
    sent.includes(name) && shareOf(name) < 1 ? earlier[at] : pool.replica?.births[at],
  );
  const isCurrent = dataset.every((birth, at) => birth === received[at]);
  const arrived = sent.filter((name) => shareOf(name) === 1).length;
  const isSending = time < arrivedAt;

  const width = layout === 'wide' ? 180 : 122;
  const lefts = layout === 'wide' ? [40, 380] : [2, 196];
  const placeOf = (node: number, row: number, isNew: boolean): Point => ({
    x: (lefts[node] ?? 0) + width / 2 + (isNew ? 27 : -27),
    y: 66 + row * 47,
  });
  const blocksOn = (node: number, births: readonly (number | undefined)[]) =>
    BLOCKS.map((name, row) => (
      <g key={name}>
        {births[row] !== undefined && (
          <Block
            {...placeOf(node, row, false)}
            {...BLOCK}
            state={isRewritten(births[row]) ? 'old' : 'stored'}
          >
            {name}
          </Block>
        )}
        {isRewritten(births[row]) && (
          <Block {...placeOf(node, row, true)} {...BLOCK} state="new">
            {newName(name)}
          </Block>
        )}
      </g>
    ));
  const newest = [snapshots.length, snapshots.length - Number(isSending)];
  const phaseOf = () => {
    if (snapshots.length === 0) return 'empty';
    if (sent.length === 0) return 'behind';
    return snapshots.length === 1 ? 'full' : 'incremental';
  };
  const phase = phaseOf();
  const changeable = BLOCKS.flatMap((name, row) =>
    isRewritten(dataset[row]) ? [] : changeHandle(name, placeOf(0, row, true), lang),
  );
  const send: Handle = {
    action: 'send',
    x: WIDTHS[layout] / 2,
    y: 196,
    icon: Send,
    label: text('choice.send'),
    name: text('choice.send'),
  };
  const canAct = !isSending && snapshots.length < SNAPSHOTS_MAX;
  const values = {
    count: sent.length,
    total: BLOCKS.length,
    number: snapshots.length,
    previous: snapshots.length - 1,
  };
  const status = {
    tone: isCurrent ? 'healthy' : 'degraded',
    text: text(isCurrent ? 'current' : 'outdated'),
  } as const;
  return {
    picture: (
      <>
        <path
          d={`M${(lefts[0] ?? 0) + width} 113H${lefts[1]}m-9-6l8 6l-8 6`}
          fill="none"
          stroke="var(--cable)"
          stroke-width={3}
        />
        {lefts.map((x, node) => (
          <Server
            key={x}
            x={x}
            width={width}
            {...SERVER}
            name={`PMX${node + 1}`}
            badge={node === 1 && snapshots.length > 0 ? status : undefined}
          >
            <Label x={width / 2} y={198} colour="muted" opacity={newest[node]}>
              {text('numbered', { number: newest[node] ?? 0 })}
            </Label>
          </Server>
        ))}
        <Label x={WIDTHS[layout] / 2} y={68} colour="data-sector" opacity={arrived} isBold>
          {text.plural('sent', arrived)}
        </Label>
        {blocksOn(0, dataset)}
        {blocksOn(1, received)}
        {BLOCKS.map((name, row) => {
          const share = sent.includes(name) ? shareOf(name) : 0;
          const isNew = isRewritten(dataset[row]);
          const place = between(placeOf(0, row, isNew), placeOf(1, row, isNew), share, (row - 1) * 47);
          return (
            <Block
              key={name}
              {...place}
              {...BLOCK}
              state={isNew ? 'new' : 'stored'}
              opacity={share > 0 && share < 1 ? 1 : 0}
            >
              {isNew ? newName(name) : name}
            </Block>
          );
        })}
      </>
    ),
    result: text(`${phase}.result`, values),
    detail: text(`${phase}.detail`, values),
    handles: canAct ? [...(phase === 'empty' ? [] : changeable), ...(isCurrent ? [] : [send])] : [],
    nextStop: nextOf(time, [arrivedAt]),
  };
}

const FIRST = momentAt(4, { send: 0 });
const BEHIND = momentAt(4, { send: 0, B: 4 });
const SECOND = { time: 6, actions: [...BEHIND.actions, { name: 'send', at: 4 }] };

export const SENDING: Figure = {
  texts: textsOfFigure(snapshotTexts, 'send'),
  heights: { wide: 244, narrow: 244 },
  frame,
  stills: [FIRST, SECOND],
  states: [FIRST, BEHIND, SECOND],
};
