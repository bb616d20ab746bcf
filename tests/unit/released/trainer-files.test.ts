/** The decks, exercises and assignments that trainers made with a release still open without loss. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkExercise } from '#cli/exercise/check.ts';
import { ASSIGNMENT_FILE, assignmentId, readAssignment } from '#course/assignment/assignment.ts';
import { assignmentDraftFile } from '#course/assignment/draft.ts';
import { runSync } from '#course/base/task.ts';
import { verifyRecording } from '#course/demo/verify-recording.ts';
import { unpackFile } from '#course/files/packed.ts';
import type { FileProblem } from '#course/files/problem.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { type CustomDeck, parseDeck } from '#presenter/custom/deck.ts';
import { exerciseDraftFile } from '#widgets/activities/make-exercise/draft.ts';
import { ALL_SAMPLES, readTrainerFile } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { expectTexts } from './support.ts';

function opened<Content extends object>(result: Content | FileProblem): Content {
  if ('problem' in result) throw new Error(`The file does not open: ${JSON.stringify(result)}`);
  return result;
}

const trainerFile = (name: string) => ({ name, text: readTrainerFile(name) });
const sampleFiles = (kind: string) => ALL_SAMPLES.flatMap(({ file }) => (file?.of === kind ? file : []));

const EXERCISES = [
  trainerFile('exercise-maintenance.yaml'),
  trainerFile('exercise-two-warnings.yaml'),
  ...sampleFiles('exercise'),
];

/** A deck of version 1 is converted, so its fields differ. */
const DECKS = [trainerFile('deck.json'), ...sampleFiles('deck')].filter(
  ({ text }) => JSON.parse(text).version > 1,
);

test.each(EXERCISES)('$name passes the check', async ({ name, text }) => {
  const folder = mkdtempSync(join(tmpdir(), 'released-exercise-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), text);
  expect(await checkExercise(join(folder, name))).toEqual([]);
});

test.each(DECKS)('$name keeps every field', ({ text }) => {
  const { format: _format, version: _version, ...content } = JSON.parse(text);
  expect(parseDeck(text)).toMatchObject(content);
});

test.each(OPENED.drafts)('$name keeps the whole draft', ({ file }) => {
  const { format: _format, version: _version, ...content } = JSON.parse(file.text);
  const reader = file.of === 'exercise-draft' ? exerciseDraftFile : assignmentDraftFile;
  expect(reader.read(file.text)).toMatchObject(content);
});

test.each(OPENED.assignmentFiles)('$name', (sample) => {
  expectTexts(JSON.stringify(opened(readAssignment(sample.file.text))), sample);
});

test.each(OPENED.classes)('$name holds the files that `hand-ins.slow.test.ts` grades', ({ drops }) => {
  expect(drops).toEqual(drops.map(({ name }) => trainerFile(name)));
});

const demoProblems = ({ slides }: CustomDeck) =>
  slides
    .filter((slide) => slide.kind === 'demo')
    .map(({ start, steps }) => runSync(verifyRecording(simulationOf(start), steps)));

test('the demo in the deck plays as it was recorded', () => {
  expect(demoProblems(opened(parseDeck(readTrainerFile('deck.json'))))).toEqual([[]]);
});

test.each(OPENED.decks)('$name', (sample) => {
  const deck = opened(parseDeck(sample.file?.text ?? sample.local['quorate.presenter.deck']));
  expect(demoProblems(deck)).toEqual([[]]);
  // The presenter's page reports this sentence for a demo without problems.
  expectTexts(`${deck.slides.map(({ notes }) => notes)} Every step ends as recorded.`, sample);
});

test.each([
  ['3verzocs6u', readTrainerFile('assignment.json')],
  ['1w3hn79l1rh', sampleFiles('assignment')[0]?.text ?? ''],
  ['16tt5sq00rk', sampleFiles('assignment')[1]?.text ?? ''],
  ['p0autf15rr', sampleFiles('assignment').find(({ text }) => JSON.parse(text).version === 3)?.text ?? ''],
])('the assignment %s keeps its id and its tasks', (id, text) => {
  const { title, note, tasks } = JSON.parse(text);
  const assignment = opened(readAssignment(text));
  expect(assignment).toMatchObject({ title, note, tasks });
  expect(assignmentId(assignment)).toBe(id);
});

test.each([
  ['maintenance', 'exercise-maintenance.yaml'],
  ['twoWarnings', 'exercise-two-warnings.yaml'],
  ['assignment', 'assignment.json'],
])('the link %s holds %s', (key, name) => {
  const [, field] = JSON.parse(readTrainerFile('links.json'))[key].split('=file:');
  expect(unpackFile(field, ASSIGNMENT_FILE.bytesMax)).toEqual({ text: readTrainerFile(name) });
});
