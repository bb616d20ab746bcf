import { expect, it } from 'vitest';
import { chosenIndexes } from '../../../../../src/course/demo/plan.ts';
import { loadExercise } from '../../../../../src/site/exercises/index.ts';
import { NOT_LOADED_STATUS } from '../../../../../src/widgets/activities/demo/model.ts';
import {
  isDamagedOpening,
  openingFields,
  openingOf,
  planOfVersion,
  versionOf,
} from '../../../../../src/widgets/activities/demo/opening.ts';
import {
  chaptersOf,
  indexAfterKey,
  outlineOf,
  partOf,
  shownSteps,
} from '../../../../../src/widgets/activities/demo/outline.ts';

const outline = outlineOf((await loadExercise('live-demo', 'en')).steps);
const short = shownSteps(outline, chosenIndexes(outline, planOfVersion('short').steps));
const indexOf = (id: string): number => outline.findIndex((step) => step.id === id);

it('names a chapter even if its first step is skipped', () => {
  const steps = shownSteps(outline, ['qdevice', 'plug', 'boot'].map(indexOf));
  const chapters = chaptersOf(steps).map(
    ({ title, steps }) => `${title} ${steps.map(({ number }) => number)}`,
  );
  expect(chapters).toEqual(['Quorum 1', 'Failover 2,3']);
});

it.each([
  ['ArrowRight', 'qdevice', 'replicate'],
  ['ArrowLeft', 'replicate', 'qdevice'],
  ['ArrowLeft', 'two-of-two', 'two-of-two'],
  ['PageUp', 'migrate-live', 'arm'],
  ['PageDown', 'boot', 'arm'],
  ['Home', 'boot', 'two-of-two'],
  ['End', 'arm', 'hold'],
])('%s on the seek bar leads from %s to the start of %s', (key, from, to) => {
  expect(indexAfterKey(key, short, indexOf(from))).toBe(indexOf(to));
});

it('opens a link at the step and phase at which it was created', () => {
  for (const index of outline.keys())
    for (const opening of [
      { stepIndex: index, phase: 'ready' },
      { stepIndex: index + 1, phase: 'done' },
    ] as const) {
      const fields = openingFields(outline, { ...NOT_LOADED_STATUS, ...opening }, 'whole');
      expect([openingOf(outline, fields), versionOf(outline, fields)]).toEqual([opening, 'whole']);
    }
});

it('finds a link damaged if it names a step, phase, form or version that does not exist', () => {
  const fields = { step: 'plug', phase: 'done', form: 'click', version: 'whole' };
  for (const sound of [fields, { form: 'type' }, { run: '2-x', step: 'former' }, undefined])
    expect(isDamagedOpening(outline, sound)).toBe(false);
  for (const name of Object.keys(fields))
    expect(isDamagedOpening(outline, { ...fields, [name]: 'x' })).toBe(true);
});

it('opens the short version unless it lacks the linked step', () => {
  const versions = ['plug', 'rescue', 'unknown'].map((step) =>
    versionOf(outline, { step, version: 'short' }),
  );
  expect(versions).toEqual(['short', 'whole', 'short']);
});

it('opens a lesson’s part, unless the link may lead outside it', () => {
  const links = [
    undefined,
    { step: 'plug', run: 'x' },
    { step: 'rescue' },
    { step: 'qdevice' },
    { run: 'x' },
  ];
  const versions = links.map((fields) => versionOf(outline, fields, ['arm', 'plug']));
  expect(versions).toEqual(['short', 'short', 'whole', 'whole', 'whole']);
});

it('chooses the opening card by the first step as well as the last', () => {
  const from = (id: string, steps = outline) => steps.slice(steps.findIndex((step) => step.id === id));
  expect([short, from('arm', short), outline, from('pools')].map(partOf)).toEqual([
    'short',
    'failure',
    'whole',
    'other',
  ]);
});
