/** The harms of a drill that was recorded, and so has no layout to derive them from. */
import type { ShellWorld } from '../../shell/types.ts';
import { clusterGuests } from '../../simulator/guests/config.ts';
import type { Simulation } from '../../simulator/kernel/simulation.ts';
import { bindGoals } from '../exercise/bind.ts';
import type { Exercise, Goal, World } from '../exercise/exercise.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';
import type { Wording } from '../exercise/sentence.ts';
import { runInSlices } from '../script/run.ts';
import type { Task } from '../task.ts';
import { harmsTo, SETTLE_MS } from './standard-harms.ts';

function possibleHarms(world: World) {
  const nodes = nodesOf(world);
  const named = nodes
    .flatMap((node) => clusterGuests(world, node))
    .map(({ type, vmid }) => `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`);
  const guests = [...new Set(named)];
  return harmsTo({ guests, replicated: guests, withHa: guests, nodes, members: nodes, awaitingVote: nodes });
}

/**
 * The standard harms, without those that are there at the start or that the drill's own solution causes.
 * The solution is played on `run`, a fresh run of the drill's Start.
 */
export function* ownHarms(
  { steps, lang }: Exercise,
  run: Simulation<ShellWorld>,
  sentences: Wording['sentences'],
): Task<readonly Goal[]> {
  const absent = (harms: readonly Goal[]) => harms.filter(({ isMet }) => !isMet(run.world));
  let harms = absent(bindGoals(possibleHarms(run.world), {}, { lang, sentences, code: {}, conditions: [] }));
  for (const [index, { solution, goals, guards, timeoutMs }] of steps.entries()) {
    for (const _ of runInSlices(solution, run, { goals: [...goals, ...guards], timeoutMs }))
      yield index / steps.length;
    harms = absent(harms);
  }
  run.apply({ kind: 'advance', ms: SETTLE_MS });
  return absent(harms);
}
