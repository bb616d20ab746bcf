/** Has the worker play the game. The simulator loads with the first move or switch, and never before. */
import { useEffect, useState } from 'preact/hooks';
import { type Game, NEW_GAME } from '#course/models/shop-game/game.ts';
import type { Round } from '#course/models/shop-game/rounds.ts';
import { useJob } from '../../ui/job/useJob.ts';

export interface PlayedGame {
  readonly game: Game;
  readonly round: Round;
}

interface Rounds {
  /** The latest game that has a result. It lags behind the wanted one while the simulator works. */
  readonly played: PlayedGame;
  readonly status: 'ready' | 'waiting' | 'failed';
}

const keyOf = ({ without, moves }: Game): string => `${without.join()} ${moves.join()}`;

/** `start` is the untouched game's round, which the build has computed. */
export function useRounds(game: Game, start: Round): Rounds {
  const { phase, parts, run } = useJob<Game, PlayedGame>('shop-game');
  const [played, setPlayed] = useState<PlayedGame>({ game: NEW_GAME, round: start });
  const [asked, setAsked] = useState<string>();
  const key = keyOf(game);
  const isReady = keyOf(played.game) === key;
  const hasFailed = phase === 'broken' && asked === key;
  useEffect(() => {
    const [answer] = parts;
    if (isReady || hasFailed) return;
    if (key === keyOf(NEW_GAME)) setPlayed({ game, round: start });
    else if (answer && keyOf(answer.game) === key) setPlayed(answer);
    // A new run would end a busy worker, and the next one would have to load the simulator again.
    else if (phase !== 'running') {
      setAsked(key);
      run(game);
    }
  }, [key, phase, parts]);
  return { played, status: isReady ? 'ready' : hasFailed ? 'failed' : 'waiting' };
}
