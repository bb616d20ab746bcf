/** The expansion game's toolbar, for choosing free play or a level, and the OpenZFS version. */
import type { JSX } from 'preact';
import { GAME_VERSIONS, type Game, type Position } from '../../../../course/models/expansion/game.ts';
import { LEVEL_IDS } from '../../../../course/models/expansion/levels.ts';
import { EXAMPLE_IDS, EXAMPLES } from '../../../../course/models/expansion/own-pool.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { SelectInput } from '../../../ui/controls/Select.tsx';
import { exampleOf } from './settings.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly id: string;
  readonly game: Game;
  readonly position: Position;
  readonly onOpen: (start: Partial<Pick<Game, 'level' | 'setup'>>) => void;
  readonly onVersion: (version: Game['version']) => void;
}

export function GameBar({ lang, id, game, position, onOpen, onVersion }: Props): JSX.Element {
  const text = gameTexts(lang);
  const example = exampleOf(game.setup);
  const pools = example ? EXAMPLE_IDS : (['own', ...EXAMPLE_IDS] as const);
  const open = (value: string): void => {
    const chosen = EXAMPLE_IDS.find((one) => one === value);
    onOpen({
      level: LEVEL_IDS.find((one) => one === value) ?? 'free',
      setup: chosen ? EXAMPLES[chosen] : game.setup,
    });
  };
  return (
    <div class="game-bar">
      <div class="game-inline">
        <label class="field-label" for={`${id}-level`}>
          {text('level')}
        </label>
        <SelectInput<string>
          id={`${id}-level`}
          value={game.level === 'free' ? (example ?? 'own') : game.level}
          options={[
            ...pools.map((value) => ({ value, label: text(`free.${value}`) })),
            ...LEVEL_IDS.map((value, index) => ({
              value,
              label: `${index + 1}/${LEVEL_IDS.length} · ${text(`level.${value}`)}`,
            })),
          ]}
          onChange={open}
        />
      </div>
      {position.goal && (
        <p class="widget-note">
          {text('score', { moves: position.accepted.length, par: position.par ?? '–' })}
        </p>
      )}
      <Choice
        id={`${id}-version`}
        legend="OpenZFS"
        value={game.version}
        options={GAME_VERSIONS.map((value) => ({
          value,
          label: text(`version.${value}`, { version: value }),
        }))}
        onChange={onVersion}
      />
    </div>
  );
}
