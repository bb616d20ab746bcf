import { expect, it } from 'vitest';
import { planOfDeck } from '../../../src/course/demo/plan.ts';
import { liveScript, recordedScript } from '../../../src/presenter/demo/script.ts';
import { loadExercise } from '../../../src/site/exercises/index.ts';

const { steps } = await loadExercise('live-demo', 'en');

it.each(['short', 'webinar'])('prints exactly the steps of the deck "%s"', (deck) => {
  const plan = planOfDeck(deck);
  expect(liveScript(steps, plan, 'en').map(({ title }) => title)).toEqual(
    plan.steps.map((id) => steps.find((step) => step.id === id).title),
  );
});

it('prints commands, faults, results and notes', () => {
  const [powerOn] = liveScript(steps, { steps: ['power-on'] }, 'en');
  const { done, notes } = steps.find(({ id }) => id === 'power-on');
  expect(powerOn).toMatchObject({ result: done, notes });
  expect(powerOn.actions[0]).toEqual({ text: expect.stringContaining('PMX1') });
  expect(powerOn.actions).toContainEqual({ host: 'PMX2', text: expect.stringMatching(/^pvecm status/) });
});

it('omits the answers to prompts from a recorded step', () => {
  const actions = ['pvecm add PMX1', 'secret'].map((text) => ({
    afterMs: 0,
    input: { kind: 'shell.line', session: 'PMX2', text },
  }));
  const [step] = recordedScript([{ title: 'Join', caption: '', result: 'Two nodes.', actions }], 'en');
  expect(step).toMatchObject({ actions: [{ host: 'PMX2', text: 'pvecm add PMX1' }], result: 'Two nodes.' });
});
