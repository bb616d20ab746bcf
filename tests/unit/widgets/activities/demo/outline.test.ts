import lists from 'virtual:exercise-demo-lists';
import { expect, it } from 'vitest';
import { playingOrder } from '#course/demo/plan.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { NOT_LOADED_STATUS } from '#widgets/activities/demo/model.ts';
import {
  isDamagedOpening,
  openingFields,
  openingOf,
  planOfVersion,
  versionOf,
} from '#widgets/activities/demo/opening.ts';
import { chaptersOf, outlineOf, shownSteps, targetAfterKey } from '#widgets/activities/demo/outline.ts';

const outline = outlineOf((await loadExercise('live-demo', 'en')).steps);
const short = shownSteps(outline, playingOrder(outline, planOfVersion('short')));
const indexOf = (id: string): number => outline.findIndex((step) => step.id === id);

it('names a chapter even if its first step is skipped', () => {
  const steps = shownSteps(outline, ['qdevice', 'plug', 'boot'].map(indexOf));
  const chapters = chaptersOf(steps).map(
    ({ title, steps }) => `${title} ${steps.map(({ number }) => number)}`,
  );
  expect(chapters).toEqual(['Quorum 1', 'Power cut 2,3']);
});

it.each([
  ['ArrowRight', 'qdevice', 'replicate'],
  ['ArrowLeft', 'replicate', 'qdevice'],
  ['ArrowRight', 'measure', 'two-of-two'],
  ['ArrowLeft', 'two-of-two', 'measure'],
  ['ArrowLeft', 'plug', 'plug'],
  ['PageUp', 'migrate-live', 'arm'],
  ['PageDown', 'boot', 'plug'],
  ['Home', 'qdevice', 'plug'],
])('%s on the seek bar leads from %s to the start of %s', (key, from, to) => {
  expect(targetAfterKey(key, short, indexOf(from))).toEqual([indexOf(to)]);
});

it('plays the power cut first, and ends with the last building step', () => {
  expect(short.map(({ id }) => id)).toEqual(lists.page);
  expect(targetAfterKey('End', short, indexOf('boot'))).toEqual([indexOf('arm') + 1, true]);
});

it('keeps the script’s order in lessons and decks', () => {
  for (const plan of [planOfVersion('short', ['arm', 'plug']), { steps: lists.page }]) {
    const order = playingOrder(outline, plan);
    expect(order).toEqual(order.toSorted((a, b) => a - b));
  }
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
