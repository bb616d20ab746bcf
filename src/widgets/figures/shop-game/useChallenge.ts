/** Chooses which challenge the game "Try to close the shop", about breaking a cluster, shows, and saves solved ones. */
import { useEffect, useState } from 'preact/hooks';
import { CHALLENGES, type Challenge } from '#course/models/shop-game/game.ts';
import { readEntry } from '#course/progress/saved-progress.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';

export interface ShownChallenge {
  readonly challenge: Challenge;
  readonly isSolved: boolean;
  /** The next unsolved challenge, or simply the next one once all are solved. */
  readonly next: Challenge;
  /** All are solved, and the reader is not playing one of them again. */
  readonly isFinished: boolean;
}

/** Each challenge has its own entry, so that two tabs or an import merge. All pages with the game share the entries. */
const entryIdOf = (challenge: Challenge): string => `page:tour shop-${challenge}`;

/**
 * @param linked The challenge in the URL.
 * @param won The challenges whose goals the player has met. They count once the round `isOver`.
 */
export function useChallenge(
  linked: Challenge | undefined,
  won: readonly Challenge[],
  isOver: boolean,
): ShownChallenge {
  const { record, isLoaded } = useProgress();
  const [justSolved, setJustSolved] = useState<Challenge>();
  const isOpen = (one: Challenge): boolean => !readEntry(record, 'runs', entryIdOf(one));
  const challenge = linked ?? won[0] ?? CHALLENGES.find(isOpen) ?? CHALLENGES[0];
  const isWon = isOver && won.includes(challenge);
  useEffect(() => setJustSolved(undefined), [challenge]);
  useEffect(() => {
    if (!isLoaded || !isWon || !isOpen(challenge)) return;
    setJustSolved(challenge);
    progressStore.set('runs', entryIdOf(challenge), { solved: '1' });
  }, [isLoaded, isWon, challenge]);
  const following = [...CHALLENGES.slice(CHALLENGES.indexOf(challenge) + 1), ...CHALLENGES];
  const nextOpen = following.find(isOpen);
  return {
    challenge,
    isSolved: isWon || !isOpen(challenge),
    next: nextOpen ?? following[0] ?? challenge,
    isFinished: !nextOpen && (justSolved === challenge || (!linked && won.length === 0)),
  };
}
