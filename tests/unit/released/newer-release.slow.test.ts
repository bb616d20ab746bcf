/**
 * With a made-up newer release, stored work stays on its own. The project `newer release` in `vitest.config.ts` adds
 * that release, and also repeats the tests of released runs and hand-ins with it.
 */
import { expect, test } from 'vitest';
import { readAssignment } from '#course/assignment/assignment.ts';
import { readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { outcomeOf } from '#course/run/outcome.ts';
import { decodeRun, encodeRun } from '#course/run/saved-run.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { toStart } from '#course/start/start.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { RELEASES } from '#simulator/scenarios/releases.ts';
import { readReleased } from '#site/exercises/revisions.ts';
import { ALL_SAMPLES, fieldsOf, LINKS, readTrainerFile } from '../../released/samples.ts';
import { openRun } from '../course/run/open-run.ts';

const releasesIn = ({ os }) => [
  ...new Set(Object.values(os).flatMap(({ pveVersion }) => pveVersion?.slice(0, 3) ?? [])),
];

function storedRuns({ name, local = {} }) {
  const { runs = {} } = JSON.parse(local['quorate.record /'] ?? '{}').sections ?? {};
  return Object.entries(runs).flatMap(([id, { value }]) =>
    typeof value?.run === 'string' ? [[`${name}: ${id}`, value.run]] : [],
  );
}

const RUNS = [
  ...LINKS.filter(({ link }) => link.includes('=run:')).map((sample) => [sample.name, fieldsOf(sample).run]),
  ...ALL_SAMPLES.flatMap(storedRuns),
];

test.each(['pair', presets.pair])(
  'new work can name the newer release, and keeps it (%#)',
  async (cluster) => {
    expect(RELEASES[0]).toBe('9.9');
    const scenario = toStart({ cluster, release: '9.9' });
    const { world } = await openRun(encodeRun({ scenario, seed: 1, startMs: 0, entries: [], endMs: 1000 }));
    expect(releasesIn(world)).toEqual(['9.9']);
    expect(world.quorum.corosync.PMX1.config.tokenCoefficientMs).toBe(125);
  },
);

test('9.2 is still what a Start omits, so fingerprints and ids stay the same', () => {
  expect(toStart({ cluster: 'pair', release: '9.2' })).toEqual({ cluster: 'pair' });
});

test.each(RUNS)('%s plays on its release, with its outcome', async (_, saved) => {
  const { world, scene } = await openRun(saved);
  expect(releasesIn(world)).toEqual([scene.start.release ?? '9.2']);
  expect(releasesIn(world)).not.toContain('9.9');
  const { outcome } = decodeRun(saved).run;
  if (outcome) expect(outcomeOf(world)).toBe(outcome);
});

test('released assignments and exercises start on 9.2', () => {
  const starts = [
    ...readAssignment(readTrainerFile('assignment.json')).tasks.map(({ start }) => start),
    readStandaloneExercise(readTrainerFile('exercise-maintenance.yaml')).file.start,
    ...readReleased().map(({ file }) => file.start),
  ].filter((start) => start && !String(start.cluster).includes('{') && start.cluster !== 'talk-screenshot');
  const worlds = starts.map(({ cluster, release }) => simulationOf({ cluster, release }).world);
  expect([...new Set(worlds.flatMap(releasesIn))]).toEqual(['9.2']);
});
