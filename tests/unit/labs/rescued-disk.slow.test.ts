import { expect, it } from 'vitest';
import { playStep } from '#course/exercise/play.ts';
import { runAtOnce } from '#course/script/run.ts';
import { parseSolution } from '#course/script/script.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';

it('LAB-11 says that the rescued disk holds the missing data only while it does', async () => {
  const lab = await loadExercise('LAB-11', 'en');
  const run = await loadSimulation(lab.start, loadSetup);
  const steps = lab.steps.slice(0, lab.steps.findIndex(({ id }) => id === 'replicate') + 1);
  for (const step of steps) playStep(step, run);
  const holds = () => steps.at(-1).guards.every(({ isMet }) => isMet(run.world));
  expect(holds()).toBe(true);
  runAtOnce(parseSolution('PMX1# zfs destroy -r tank/old-vm-100-disk-0'), run);
  expect(holds()).toBe(false);
});
