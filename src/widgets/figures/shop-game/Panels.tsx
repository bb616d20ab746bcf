/** What stands around the game's picture: the challenge, the switches and the counters. */
import { ChevronDown } from 'lucide-preact';
import { useEffect, useState } from 'preact/hooks';
import {
  CHALLENGES,
  type Challenge,
  type Game,
  SAFEGUARDS,
  withSafeguard,
} from '../../../course/models/shop-game/game.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { type Lang, memoized } from '../authoring.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly game: Game;
  /** The challenges that the game has won, once its round is over. */
  readonly won: readonly Challenge[];
  readonly onChange: (game: Game) => void;
  readonly onRestart: () => void;
}

/** One challenge at a time, and the safeguards. A solved challenge stays solved when the reader starts again. */
export function Header({ lang, game, won, onChange, onRestart }: Props) {
  const text = gameTexts(lang);
  const [challenge, setChallenge] = useState<Challenge>(CHALLENGES[0]);
  const [solved, setSolved] = useState<readonly Challenge[]>([]);
  const [isUnfolded, setUnfolded] = useState(false);
  const [isSolved, isWon] = [solved.includes(challenge), won.includes(challenge)];
  useEffect(() => setSolved(isWon && !isSolved ? [...solved, challenge] : solved), [isWon, challenge]);
  const number = CHALLENGES.indexOf(challenge) + 1;
  const next = [...CHALLENGES.slice(number), ...CHALLENGES].find((one) => !solved.includes(one));
  const goOn = ({ detail: clicks }: MouseEvent): void => {
    if (clicks > 1) return;
    onRestart();
    setChallenge(next ?? challenge);
  };
  return (
    <>
      <p class="live-ask" data-solved={isSolved || undefined} {...announced}>
        {next && text(isSolved ? 'solved' : 'challenge', { number, count: CHALLENGES.length })}{' '}
        {text(next ? `challenge.${challenge}` : 'wonAll')}
      </p>
      <div class="game-options">
        <Button isQuiet class="game-fold" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {text(game.without.length > 0 ? 'safeguardsOff' : 'safeguards', { count: game.without.length })}
          <ChevronDown aria-hidden="true" />
        </Button>
        {next && next !== challenge && (
          <Button isPrimary={isSolved} isQuiet={!isSolved} onClick={goOn}>
            {text(isSolved ? 'next' : 'skip')}
          </Button>
        )}
        <fieldset class="choice-options" aria-label={text('safeguards')}>
          {SAFEGUARDS.map((safeguard) => (
            <Checkbox
              key={safeguard}
              label={text(`safeguard.${safeguard}`)}
              value={!game.without.includes(safeguard)}
              onChange={(isOn) => onChange(withSafeguard(game, safeguard, isOn))}
            />
          ))}
        </fieldset>
      </div>
    </>
  );
}

const COUNTERS = ['minutes', 'turnedAway', 'missing', 'lost'] as const;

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
