/** What a live migration is good for, without its mechanics: the open shop moves, and its server is free for service. */
import {
  Cable,
  Customers,
  EmptyLot,
  eased,
  type Figure,
  type Frame,
  type FrameInput,
  LabelledShop,
  liveFigureTexts,
  mix,
  momentAt,
  Server,
  shopFrontOf,
  twoServers,
} from '../authoring.ts';
import { migrationTexts } from './texts.ts';

const TOP = 46;
const SERVER_HEIGHT = 150;
const MOVE_S = 2;

function frame({ lang, layout, time }: FrameInput): Frame {
  const text = migrationTexts(lang);
  const { left, right, cableAt } = twoServers(layout, TOP, SERVER_HEIGHT);
  const moved = eased(time, 0, MOVE_S);
  const server = { ...left, x: mix(left.x, right.x, moved) };
  const badge = moved === 1 ? ({ tone: 'healthy', text: text('move.free') } as const) : undefined;
  const status = liveFigureTexts(lang)('shop.open');
  const picture = (
    <>
      <Cable route={cableAt(TOP + 130)} />
      <Server {...left} name="PMX1" badge={badge} />
      <Server {...right} name="PMX2" />
      <EmptyLot x={shopFrontOf(left, layout).x} y={TOP + 44} opacity={moved} />
      <EmptyLot x={shopFrontOf(right, layout).x} y={TOP + 44} opacity={1 - moved} />
      <LabelledShop layout={layout} server={server} status={status} open={1} />
      <Customers x={shopFrontOf(server, layout).x} y={24} />
    </>
  );
  return { picture, result: text('fast.end.result'), detail: text('move.detail') };
}

export const MOVE: Figure = {
  texts: (lang) => {
    const text = migrationTexts(lang);
    return { title: text('fast.end.result'), description: text('move.detail') };
  },
  heights: { wide: TOP + SERVER_HEIGHT + 16, narrow: TOP + SERVER_HEIGHT + 16 },
  frame,
  stills: [momentAt(MOVE_S)],
};
