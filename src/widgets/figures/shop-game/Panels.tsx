/** What stands around the game's picture: the challenge, the switches and the counters. */
import { ChevronDown } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { CHALLENGES, type Game, NEW_GAME, SAFEGUARDS, withSafeguard } from '#course/models/shop-game/game.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { memoized, useLang } from '../authoring.ts';
import type { LinkedGame } from './link.ts';
import { gameTexts } from './texts.ts';
import type { ShownChallenge } from './useChallenge.ts';

interface Props extends ShownChallenge {
  readonly game: Game;
  readonly onChange: (game: LinkedGame) => void;
}

/** One challenge at a time, and the safeguards. Skipping keeps the moves, and a solved challenge leads to a new game. */
export function Header({ game, challenge, isSolved, next, isFinished, onChange }: Props) {
  const text = gameTexts(useLang());
  const [isUnfolded, setUnfolded] = useState(false);
  const number = CHALLENGES.indexOf(challenge) + 1;
  const showNext = ({ detail: clicks }: MouseEvent): void => {
    if (clicks <= 1) onChange({ ...(isSolved ? NEW_GAME : game), challenge: next });
  };
  return (
    <>
      <p class="live-ask" data-solved={isSolved || undefined} {...announced}>
        {!isFinished && text(isSolved ? 'solved' : 'challenge', { number, count: CHALLENGES.length })}{' '}
        {text(isFinished ? 'wonAll' : `challenge.${challenge}`)}
      </p>
      <div class="game-options">
        <Button isQuiet class="game-fold" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
          {text(game.without.length > 0 ? 'safeguardsOff' : 'safeguards', { count: game.without.length })}
          <ChevronDown aria-hidden="true" />
        </Button>
        {next !== challenge && (
          <Button isPrimary={isSolved} isQuiet={!isSolved} onClick={showNext}>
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

export const Counters = memoized((counts: Readonly<Record<(typeof COUNTERS)[number], number>>) => {
  const lang = useLang();
  return (
    <dl class="game-counters">
      {COUNTERS.map((counter) => (
        <div key={counter} data-harm={(counter !== 'minutes' && counts[counter] > 0) || undefined}>
          <dt>{gameTexts(lang)(`counter.${counter}`)}</dt>
          <dd>{counts[counter]}</dd>
        </div>
      ))}
    </dl>
  );
});
