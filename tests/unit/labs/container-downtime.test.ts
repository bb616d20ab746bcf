/** Wherever a learner reads the container's downtime in lab 1.2, the question accepts it. */
import { expect, it } from 'vitest';
import { grade } from '#course/quiz/grade.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { wrongAnswerFeedback } from '#widgets/activities/lab/answer-feedback.ts';
import { clusterView } from '#widgets/workbench/picture/model/index.ts';
import { storyView } from '#widgets/workbench/timeline/story-view.ts';
import { openLab } from './learner.ts';

const learner = await openLab('L1.2');
learner.solve();
learner.type('PMX1', 'pct migrate 101 PMX2 --restart');
const [question] = learner.view().questions;
const answerOf = (seconds: number) => ({ kind: 'number', typed: String(seconds) }) as const;
const verdictOn = (seconds: number) => grade(question, answerOf(seconds), 'en').verdict;

it('accepts the time between “down” and “up” on the timeline', () => {
  const startMs = learner.scene.startMs.value;
  const phases = storyView(learner.stage.world, 'en', startMs)?.phases ?? [];
  const [down, up] = ['shutdown-begins', 'guest-answers'].map((kind) =>
    Math.floor((phases.findLast((phase) => phase.kind === kind).atMs - startMs) / 1000),
  );
  expect(verdictOn(up - down)).toBe('right');
});

it('accepts the counter in the picture', () => {
  expect(verdictOn(clusterView(learner.stage.world, 'en').summary.counters[0].ms / 1000)).toBe('right');
});

it.each(['de', 'en'] as const)(
  'accepts the gap in the clock times that the task prints in %s',
  async (lang) => {
    const { task } = (await loadExercise('L1.2', lang)).steps[1];
    const from = learner.stage.world.output.length;
    learner.type('PMX2', /`(pct exec.*?)`/.exec(task)[1]);
    const output = JSON.stringify(learner.stage.world.output.slice(from));
    expect(output).not.toMatch(/\d{10}\\n/);
    const times = [...output.matchAll(/(\d\d):(\d\d):(\d\d)/g)].map(
      ([, h, m, s]) => h * 3600 + m * 60 + Number(s),
    );
    const gap = Math.max(...times.slice(1).map((time, at) => time - times[at]));
    expect([verdictOn(gap), verdictOn(gap - 1)]).toEqual(['right', 'right']);
  },
);

it('explains a miss, unless the explanation could contain the answer', () => {
  const feedback = (asked, seconds: number) =>
    wrongAnswerFeedback(asked, answerOf(seconds), grade(asked, answerOf(seconds), 'en'), 'en');
  expect(feedback(question, 6)).toMatch(/^Your value is too low\. The downtime begins/);
  expect(feedback(question, 0)).toMatch(/^Only the VM moved/);
  expect(feedback({ ...question, why: 'It takes 8 s.' }, 12)).toBe('Your value is too high.');
});
