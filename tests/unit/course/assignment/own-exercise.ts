/** Builds custom exercise files for a two-node cluster, and provides sample steps. */
import { expect } from 'vitest';
import { bindStandalone, readStandaloneExercise } from '#course/make-exercise/standalone-exercise.ts';

export function customExercise(steps: readonly object[], fields: object = {}) {
  const textsOf = ({ id, questions = [], guards = [] }) => ({
    title: id,
    task: 'Do it.',
    warnings: Object.fromEntries(guards.map((guard) => [guard.id, 'Not like that.'])),
    questions: Object.fromEntries(
      questions.map((one) => [one.id, { question: 'Is it?', why: 'So.', options: { yes: 'Yes', no: 'No' } }]),
    ),
  });
  const file = JSON.stringify({
    format: 'quorate-exercise',
    version: 1,
    id: 'own',
    kind: 'lab',
    start: { cluster: 'pair' },
    steps,
    texts: { en: { title: 'Own', steps: Object.fromEntries(steps.map((step) => [step.id, textsOf(step)])) } },
    ...fields,
  });
  const read = readStandaloneExercise(file);
  expect(read).toEqual({ file: expect.anything() });
  const exercise = bindStandalone(read.file, 'en', {});
  return { task: { kind: 'exercise', file }, exercise, start: exercise.start };
}

export const POWER_OFF_SCRIPT = '@ fault power-off PMX2';
export const POWER_ON_SCRIPT = '@ fault power-on PMX2\n@ advance 3m';
export const powerOffStep = {
  id: 'off',
  solution: POWER_OFF_SCRIPT,
  goals: [{ id: 'down', 'powered-off': 'PMX2' }],
};
export const recoverStep = {
  id: 'back',
  solution: POWER_ON_SCRIPT,
  goals: [
    { id: 'up', 'host-up': 'PMX2' },
    { id: 'vm', 'guest-runs': { guest: 100 } },
  ],
};
export const START_VM = 'PMX1# qm create 100\nPMX1# qm start 100\n@ advance 1m';
