/** The games whose commands the pool tool recommends: each way for its example pool, and the solution of each puzzle. */
import { stepsOf } from '#course/models/expand-pool/commands.ts';
import { type Game, replayGame } from '#course/models/expand-pool/game.ts';
import { initialPool, LEVEL_IDS, LEVELS, POOL } from '#course/models/expand-pool/levels.ts';
import { expansionOptionOf } from '#course/models/expand-pool/options.ts';
import { EXAMPLE } from '#course/models/expand-pool/own-pool.ts';
import { planScript } from '#course/models/expand-pool/plan-script.ts';
import { solve } from '#course/models/expand-pool/solver.ts';

export const AT_START: Game = { level: 'free', setup: EXAMPLE, version: '2.4', moves: [] };

/** The lines that the tool copies for the moves that have been made. */
export const scriptOf = (game: Game): string[] =>
  planScript({ pool: POOL, version: game.version }, replayGame(game).history.flatMap(stepsOf));

type Solution = readonly [name: string, game: Game, lines: readonly string[]];

export const SOLUTIONS: readonly Solution[] = [
  ...(['add', 'larger', 'widen'] as const).map((kind): Solution => {
    const { next, plan } = expansionOptionOf(AT_START, kind);
    return [`the way ${kind}`, next, planScript(plan.task, plan.answer.steps)];
  }),
  ...LEVEL_IDS.map((level): Solution => {
    const game = { ...AT_START, level, moves: solve(LEVELS[level], '2.4', initialPool(LEVELS[level])) };
    return [level, game, scriptOf(game)];
  }),
];
