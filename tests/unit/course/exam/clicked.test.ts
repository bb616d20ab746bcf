/** The practical part can be worked by clicking, and is graded as when it is typed. */
import { expect, it } from 'vitest';
import { checkTasks } from '#course/exam/practical.ts';
import { practicalStart, TASKS } from '#course/exam/tasks.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { openClicker } from '../web-interface/clicker.ts';
import { tasksOf } from './solution.ts';

it.each([1, 2])('has all tasks met after their click paths, with seed %i', async (seed) => {
  const { stage, play } = await openClicker(practicalStart(seed));
  const tasks = tasksOf(seed);
  const needsShell = tasks.filter(({ solution, goals, timeoutMs }) => {
    const moves = clickPath(solution, stage.world);
    play(moves, { goals, timeoutMs });
    return moves.some(({ kind }) => kind === 'shell');
  });
  expect(checkTasks(stage.world, tasks)).toEqual(TASKS);
  // The solution of `master-failover` replicates at once with `pvesr run`, which the task does not ask for.
  expect(needsShell.map(({ id }) => id)).toEqual(['qdevice', 'master-failover', 'rescue']);
});
