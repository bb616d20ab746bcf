/** The three ways to grow a pool, each with its command and the capacity that it gives. A clicker steps through them. */
import type { JSX } from 'preact';
import { usableBytes } from '../../../../course/models/expansion/capacity.ts';
import { type Game, replayGame } from '../../../../course/models/expansion/game.ts';
import { gameOfWay, WAY_IDS } from '../../../../course/models/expansion/ways.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: LinkedSettings<Game>;
}

export function Ways({ lang, linked }: Props): JSX.Element {
  const text = gameTexts(lang);
  const size = (game: Game): string => diskSizeText(lang, usableBytes(replayGame(game).pool.vdevs));
  return (
    <div class="game-ways" data-steps>
      {WAY_IDS.map((way) => {
        const game = gameOfWay(way);
        return (
          <Button key={way} aria-current={linked.holds(game)} onClick={() => linked.change(game)}>
            <b>{text(`way.${way}`)}</b>{' '}
            <span>
              <code>{way}</code>: {size({ ...game, moves: [] })} → {size(game)}
            </span>
          </Button>
        );
      })}
    </div>
  );
}
