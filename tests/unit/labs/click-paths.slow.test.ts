/**
 * Every lab can be solved by the click paths of its solutions. `shell-steps.txt` lists where the labs of earlier
 * releases need the Shell, and why, so that none of them loses a click path unnoticed.
 */
import { describe, expect, it } from 'vitest';
import type { Exercise, Step } from '#course/exercise/exercise.ts';
import { labName } from '#course/exercise/lab-name.ts';
import { DEMO_ID, playStep } from '#course/exercise/play.ts';
import { stepPath } from '#course/exercise/step-path.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import { ACTIONS } from '#course/web-interface/actions/index.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { specOf } from '#shell/simulation.ts';
import { supportsEveryRelease } from '#simulator/scenarios/releases.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';
import { releasedEntries } from '../../released/samples.ts';
import { clusterLabs } from './all-labs.ts';
import { clickStep } from './click-step.ts';

const demo = await loadExercise(DEMO_ID);

/** Returns the errors that the interface showed. A lab's deliberate mistake is typed, and the recovery is clicked. */
async function solveByClicking({ start, steps, mistake }: Exercise, release?: string): Promise<string[]> {
  const simulation = await loadSimulation(release ? { ...start, release } : start, loadSetup);
  return steps.flatMap((step) => {
    if (mistake?.at !== step.id) return clickStep(step, simulation);
    const harmed = simulation.fork();
    expect(playStep(mistake.step, harmed)).toBeUndefined();
    return [...clickStep(mistake.wayBack, harmed), ...clickStep(step, simulation)];
  });
}

/** These solutions run into an error on purpose, and so must their clicks. */
const ERRORS = {
  'first-hour': [expect.stringContaining('no quorum')],
  'L1.4': [expect.stringContaining('Permission denied')],
  'LAB-02': [expect.stringContaining('no quorum')],
  'unlock-guest': [expect.stringContaining('VM is locked')],
};

/** `click-help` clicks through every lab with the newest release, which is repeated here only if it is the only one. */
function releasesOf({ start, needsNewest }: Exercise): readonly (string | undefined)[] {
  return !needsNewest && supportsEveryRelease(specOf(start.cluster)) ? ['8.4', '7.3'] : [undefined];
}

it.each(clusterLabs.flatMap((lab) => releasesOf(lab).map((release) => ({ id: lab.id, lab, release }))))(
  '$id is solved by its click paths (release: $release)',
  async ({ id, lab, release }) => {
    expect(await solveByClicking(lab, release)).toEqual(ERRORS[id] ?? []);
  },
);

async function shellSteps({ start }: Exercise, steps: readonly Step[]) {
  const { world } = await loadSimulation({ cluster: start.cluster }, loadSetup);
  return steps
    .flatMap((step) => [...stepPath(step, world), ...clickPath(step.verify ?? [], world)])
    .flatMap((move) => (move.kind === 'shell' ? [move] : []));
}

describe('the Shell', () => {
  it('is needed for the listed steps only, each for a specific reason', async () => {
    const released = releasedEntries('revisions').map(([file]) => file.split('.')[0]);
    const lines: string[] = [];
    for (const exercise of [...clusterLabs, demo]) {
      const { id, steps, mistake } = exercise;
      const moves = await shellSteps(exercise, mistake ? [...steps, mistake.wayBack] : steps);
      expect(moves.filter(({ reason }) => reason === 'unknown').map(({ command }) => command.text)).toEqual(
        [],
      );
      if (exercise !== demo && !released.includes(labName(id))) continue;
      lines.push(
        ...moves.map(
          ({ reason, command }) => `${id.padEnd(10)}${reason.padEnd(17)}${command.host}# ${command.text}\n`,
        ),
      );
    }
    await expect([...new Set(lines)].join('')).toMatchFileSnapshot('shell-steps.txt');
  });

  it('is needed only for the QDevice when the dual node is built', async () => {
    const ids = 'create join witness packages qdevice pools storage vm container replicate arm'.split(' ');
    const steps = ids.map((id) => demo.steps.find((step) => step.id === id));
    const simulation = await loadSimulation(demo.start, loadSetup);
    const typed = steps.flatMap((step) => {
      const moves = clickPath(step.solution, simulation.world);
      expect(clickStep(step, simulation)).toEqual([]);
      return moves.flatMap((move) => (move.kind === 'shell' ? [move.reason] : []));
    });
    expect(typed).toEqual(['qdevice', 'qdevice', 'qdevice', 'qdevice']);
  });
});

it('every action that sends a request recognises its command', () => {
  // Manage HA opens the dialogs of Datacenter > HA, whose Add and Edit recognise its commands.
  expect(ACTIONS.filter(({ request, recognize }) => request && !recognize).map(({ id }) => id)).toEqual([
    'ha.manage',
  ]);
});
