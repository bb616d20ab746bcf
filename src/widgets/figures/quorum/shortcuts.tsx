/** Two stills on what forums suggest instead of a QDevice, each in the failure that defeats it. HA is on. */
import { type Figure, type Frame, type FrameInput, Label, liveFigureTexts, momentAt } from '../authoring.ts';
import { countOf, type Situation } from './count.ts';
import { PairDrawing, pairLayout, type ShopLook } from './PairDrawing.tsx';
import { settled } from './Recount.tsx';
import { quorumTexts } from './texts.ts';

const HEADROOM = 32;

const SHORTCUT_SITUATIONS = {
  twoNode: { votes: [1, 1], twoNode: true, isCut: true },
  extraVote: { votes: [2, 1], isFirstOff: true },
} as const satisfies Record<string, Situation>;

function frame(input: FrameInput): Frame {
  const { lang, layout, actions } = input;
  const [text, common] = [quorumTexts(lang), liveFigureTexts(lang)];
  const name = actions[0]?.name === 'extraVote' ? 'extraVote' : 'twoNode';
  const count = countOf(SHORTCUT_SITUATIONS[name]);
  // HA runs the shop on each side that has quorum.
  const shopOn = (id: number): ShopLook => {
    if (count.quorate.includes(id)) return { open: 1, status: common('shop.twice'), tone: 'failed' };
    return count.tallies.has(id)
      ? { open: 0, status: text('shop.mayNotStart'), tone: 'blocked' }
      : { open: 0, status: common('shop.closed') };
  };
  return {
    picture: (
      <>
        <Label x={pairLayout(layout, HEADROOM).middle} y={17} size={16} isBold>
          {text(`${name}.label`)}
        </Label>
        <PairDrawing
          input={input}
          headroom={HEADROOM}
          change={settled(count)}
          shops={[shopOn(1), shopOn(2)]}
        />
      </>
    ),
    result: text(`${name}.result`),
    detail: text(`${name}.detail`, { total: count.tallies.get(2)?.total ?? 0, expected: count.expected }),
  };
}

export const SHORTCUTS: Figure = {
  texts: (lang) => ({
    title: quorumTexts(lang)('shortcuts.title'),
    description: quorumTexts(lang)('shortcuts.description'),
  }),
  heights: { wide: pairLayout('wide', HEADROOM).height, narrow: pairLayout('narrow', HEADROOM).height },
  frame,
  stills: [momentAt(0, { twoNode: 0 }), momentAt(0, { extraVote: 0 })],
};
