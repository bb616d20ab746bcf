/** The game as a figure that the build can draw. The actions of a still are its moves. */
import { type Game, partsIn } from '#course/models/shop-game/game.ts';
import { playGame } from '#course/models/shop-game/play.ts';
import { gameFrame } from '#widgets/figures/shop-game/frame.tsx';
import { HEIGHTS } from '#widgets/figures/shop-game/layout.ts';
import { gameTexts } from '#widgets/figures/shop-game/texts.ts';
import { Label } from '#widgets/ui/drawings/cast/Label.tsx';
import type { Figure, Frame, FrameInput } from '#widgets/ui/live-figure/figure.ts';
import { momentAt } from '#widgets/ui/live-figure/time.ts';

function frame({ lang, layout, actions }: FrameInput): Frame {
  const parts = partsIn({ without: [] });
  const game: Game = { without: [], moves: actions.flatMap(({ name }) => parts.filter((id) => id === name)) };
  const drawn = gameFrame({ lang, layout, game, round: playGame(game), time: 0, startedAt: -60 });
  // A still has no handles, so the picture takes over the names of the parts.
  const names = drawn.handles?.filter(({ action }) => !action.startsWith('pmx'));
  return {
    picture: (
      <>
        {drawn.picture}
        {names?.map(({ action, x, y, label = '', labelSide }) => (
          <Label
            key={action}
            x={labelSide === 'right' ? x + 18 : x}
            y={action.startsWith('q') ? y - 12 : y + 8}
            colour="muted"
          >
            {label}
          </Label>
        ))}
      </>
    ),
    result: drawn.result,
    detail: drawn.detail,
  };
}

export const GAME_STILLS: Figure = {
  texts: (lang) => {
    const text = gameTexts(lang);
    return { title: text('title'), ask: text('ask'), description: text('description') };
  },
  heights: HEIGHTS,
  frame,
  stills: [momentAt(0, { pmx1: 0 }), momentAt(0, { lan1a: 0, lan1b: 0 })],
  states: [momentAt(0)],
};
