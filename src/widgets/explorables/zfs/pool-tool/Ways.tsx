/**
 * The untouched pool and the three ways to grow it. A clicker steps through them, and paper shows their results side by
 * side.
 */
import type { JSX } from 'preact';
import { usableBytes } from '../../../../course/models/expansion/capacity.ts';
import { poolScale } from '../../../../course/models/expansion/contents.ts';
import { type Game, positionOf } from '../../../../course/models/expansion/game.ts';
import { gameOfWay, WAY_IDS } from '../../../../course/models/expansion/ways.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Button } from '../../../ui/controls/Button.tsx';
import { memoized } from '../../../ui/drawings/cast/memoized.ts';
import type { LinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { PoolDrawing } from '../pool-drawing/PoolDrawing.tsx';
import { diskSizeText } from '../pool-drawing/texts.ts';
import { EMPTY_DRAFT } from './draft.ts';
import { gameViewOf } from './game-view.ts';
import { groupsOf } from './groups.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly linked: LinkedSettings<Game>;
}

const PrintedWays = memoized(({ lang }: Pick<Props, 'lang'>) => {
  const text = gameTexts(lang);
  const scenes = WAY_IDS.map((way) => gameViewOf(positionOf(gameOfWay(way)), { draft: EMPTY_DRAFT }));
  const [before, ...after] = scenes.map(({ pool }) => diskSizeText(lang, usableBytes(pool.vdevs)));
  return (
    <div class="game-printed">
      {scenes.slice(1).map((scene, at) => {
        const title = text(`way.${WAY_IDS[at + 1] ?? 'start'}`);
        const groups = groupsOf(lang, scene).filter(({ kind }) => kind === 'vdev');
        return (
          <div key={at}>
            <b>{title}</b>
            <PoolDrawing
              lang={lang}
              label={title}
              groups={groups.map(({ bay: _, ...group }) => group)}
              scale={poolScale(scene.pool)}
            />
            <p>
              {text('capacity')} <b>{`${before} → ${after[at]}`}</b>
            </p>
          </div>
        );
      })}
    </div>
  );
});

export function Ways({ lang, linked }: Props): JSX.Element {
  return (
    <>
      <div class="game-ways" data-steps>
        {WAY_IDS.map((way) => {
          const game = gameOfWay(way);
          return (
            <Button key={way} aria-current={linked.holds(game)} onClick={() => linked.change(game)}>
              {gameTexts(lang)(`way.${way}`)}
            </Button>
          );
        })}
      </div>
      <PrintedWays lang={lang} />
    </>
  );
}
