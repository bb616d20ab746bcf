/** What was stored while the newest release was called 9.1 runs on 9.2, and keeps its ids and outcomes. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { assignmentId, readAssignment } from '#course/assignment/assignment.ts';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { runSync } from '#course/base/task.ts';
import { highlightPattern } from '#course/demo/highlight.ts';
import { verifyRecording } from '#course/demo/verify-recording.ts';
import { practicalStart } from '#course/exam/tasks.ts';
import { readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';
import { outcomeOf } from '#course/run/outcome.ts';
import { decodeRun } from '#course/run/saved-run.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { isSameStart, type Start } from '#course/start/start.ts';
import { parseDeck } from '#presenter/custom/deck.ts';
import { specOf } from '#shell/on-demand.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { choicesOf } from '#widgets/workbench/cluster-form/start.ts';
import { applyChosenRelease } from '#widgets/workbench/scene/release.ts';
import jsonSchema from '../../../labs/exercise.schema.json' with { type: 'json' };
import sample from '../../released/pve-9.1.json' with { type: 'json' };
import { readTrainerFile } from '../../released/samples.ts';
import { grade, statuses } from '../course/assignment/grading.ts';
import { openRun } from '../course/run/open-run.ts';
import { openScene } from '../widgets/workbench/scene/open-scene.ts';

const { pair } = presets;
const { work } = JSON.parse(readTrainerFile('hand-in-right.json'));

test.each<[string, Start]>([
  ['field', { cluster: 'pair', release: '9.1' }],
  ['scenario name', { cluster: 'pair-9.1' }],
  ['described cluster', { cluster: pair, release: '9.1' }],
  ['host', { cluster: { ...pair, hosts: pair.hosts.map((host) => ({ ...host, release: '9.1' })) } }],
])('9.1 in a %s builds the cluster of 9.2', (_, start) => {
  expect(simulationOf(start).world).toEqual(simulationOf({ cluster: 'pair', release: '9.2' }).world);
  expect(choicesOf(start).release).toBe('9.2');
});

test.each(['pair-9.1', 'pair-9.2'])('the scenario %s is the newest pair', (name) => {
  expect(specOf(name)).toBe(pair);
});

test.each(Object.entries(sample.runs))('a run with %s has the same outcome', async (_, saved) => {
  const { world } = await openRun(saved);
  expect(decodeRun(saved)).toMatchObject({ run: { outcome: outcomeOf(world) } });
});

test('the stored choice of 9.1 selects 9.2', async () => {
  vi.stubGlobal('localStorage', { getItem: (key: string) => (key === 'quorate-release' ? '9.1' : null) });
  onTestFinished(() => void vi.unstubAllGlobals());
  const scene = openScene('choice', { scenario: 'pair-8.4', lang: 'en' });
  await applyChosenRelease(scene);
  expect(scene.world?.os.PMX1?.pveVersion).toMatch(/^9\.2\./);
});

test('an exam attempt still belongs to the exam', () => {
  expect(
    isSameStart({ cluster: 'empty-pair', release: '9.1', seed: 5, isExam: true }, practicalStart(4)),
  ).toBe(true);
});

test.each([9.1, '9.1'])(
  'an exercise with the release %j keeps its saved work and its grade',
  async (release) => {
    const file = readTrainerFile('exercise-maintenance.yaml').replace(
      '\nstart:\n',
      `$&  release: ${JSON.stringify(release)}\n`,
    );
    const read = readStandaloneExercise(file);
    if ('problem' in read) throw new Error(read.problem);
    expect(fingerprintOf({ ...read.file, texts: undefined })).toBe(sample.exerciseKey);
    expect(statuses(await grade({ kind: 'exercise', file }, work.t2))).toEqual(['passed']);
    expect(jsonSchema.properties.start.properties.release.enum).toContain(release);
  },
);

test('an assignment keeps its id, and its hand-in passes', async () => {
  const written = JSON.parse(readTrainerFile('assignment.json'));
  written.tasks[2].start.release = '9.1';
  const assignment = readAssignment(JSON.stringify(written));
  if ('problem' in assignment) throw new Error(assignment.problem);
  expect(assignmentId(assignment)).toBe(sample.assignmentId);
  expect(statuses(await grade({ ...assignment.tasks[2], id: 't1' }, work.t3))).toEqual(['passed']);
});

test('the demo of a deck plays as it was recorded', () => {
  const written = JSON.parse(readTrainerFile('deck.json'));
  written.slides.at(-1).start.release = '9.1';
  const deck = parseDeck(JSON.stringify(written));
  const demo = 'problem' in deck ? undefined : deck.slides.at(-1);
  if (demo?.kind !== 'demo') throw new Error('The demo does not open.');
  expect(runSync(verifyRecording(simulationOf(demo.start), demo.steps))).toEqual([]);
});

test.each([
  [
    'pve-manager/9.1.1/42db4a6cf33dac83 (running kernel: 6.17.2-1-pve)',
    'pve-manager/9.2.11/f6997e698c7933ea (running kernel: 7.0.14-14-pve)',
    true,
  ],
  [
    'proxmox-ve: 9.1.0 (running kernel: 6.17.2-1-pve)',
    'proxmox-ve: 9.2.0 (running kernel: 7.0.14-14-pve)',
    true,
  ],
  ['zfs-2.3.4-pve1', 'zfs-2.4.3-pve1', true],
  ['zfs-2.3.4-pve1', 'zfs-kmod-2.4.3-pve1', false],
  ['addr = 10.10.10.1', 'addr = 10.10.20.1', false],
  ['addr = 10.10.10.1', 'addr = 10.10.10.2', false],
])('the highlight "%s" matches "%s": %s', (stored, printed, isMatch) => {
  expect(highlightPattern(stored).test(printed)).toBe(isMatch);
});
