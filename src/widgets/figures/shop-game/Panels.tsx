/** What stands around the game's picture: the challenges, the switches and the counters. */
import { Circle, CircleCheck } from 'lucide-preact';
import {
  CHALLENGES,
  type Challenge,
  type Game,
  SAFEGUARDS,
  withSafeguard,
} from '../../../course/models/shop-game/game.ts';
import { type Lang, memoized } from '../authoring.ts';
import { gameTexts } from './texts.ts';

export const Challenges = memoized(
  ({ lang, won }: { readonly lang: Lang; readonly won: readonly Challenge[] }) => {
    const text = gameTexts(lang);
    return (
      <ol class="game-challenges" aria-label={text('challenges')}>
        {CHALLENGES.map((challenge) => (
          <li key={challenge} data-won={won.includes(challenge) || undefined}>
            {won.includes(challenge) ? <CircleCheck role="img" aria-label={text('solved')} /> : <Circle />}
            {text(`challenge.${challenge}`)}
          </li>
        ))}
      </ol>
    );
  },
);

interface SwitchProps {
  readonly lang: Lang;
  readonly game: Game;
  readonly onChange: (game: Game) => void;
}

export function Safeguards({ lang, game, onChange }: SwitchProps) {
  const text = gameTexts(lang);
  return (
    <fieldset class="game-safeguards">
      <legend>{text('safeguards')}</legend>
      {SAFEGUARDS.map((safeguard) => (
        <label key={safeguard}>
          <input
            type="checkbox"
            autocomplete="off"
            checked={!game.without.includes(safeguard)}
            onChange={({ currentTarget }) => onChange(withSafeguard(game, safeguard, currentTarget.checked))}
          />
          {text(`safeguard.${safeguard}`)}
        </label>
      ))}
    </fieldset>
  );
}

const COUNTERS = ['minutes', 'turnedAway', 'lost'] as const;

export const Counters = memoized(
  ({ lang, ...counts }: { readonly lang: Lang } & Readonly<Record<(typeof COUNTERS)[number], number>>) => (
    <dl class="game-counters">
      {COUNTERS.map((counter) => (
        <div key={counter} data-harm={(counter !== 'minutes' && counts[counter] > 0) || undefined}>
          <dt>{gameTexts(lang)(`counter.${counter}`)}</dt>
          <dd>{counts[counter]}</dd>
        </div>
      ))}
    </dl>
  ),
);
