/** Every lab: its solution leads to what each step asks for, its mistake does harm, and there is a way back. */
import { describe, expect, it } from 'vitest';
import { labIds, loadLab } from '../../../labs/index.ts';
import type { BothLanguages } from '../../../src/course/demo/screenplay.ts';
import { playAtOnce } from '../../../src/course/demo/step-run.ts';
import { LabRun } from '../../../src/course/exercise/attempt.ts';
import type { Lab, WrongTurn } from '../../../src/course/lab/lab.ts';
import { simulationStage } from '../../../src/course/script/stage.ts';
import { startSimulation } from '../../../src/shell/simulation.ts';
import { typographySlips } from '../../../tools/content/typography.ts';
import { expectSoundQuestion } from './sound-question.ts';

const labs = await Promise.all(labIds.map(loadLab));
const onCluster = labs.filter((lab) => 'scenario' in lab);
const onPaper = labs.flatMap((lab) => ('scenario' in lab ? [] : [lab]));
const withMistake = onCluster.flatMap((lab) =>
  lab.wrongTurn ? [[lab.id, lab, lab.wrongTurn] as const] : [],
);

function setUp(lab: Lab) {
  const simulation = startSimulation(lab.scenario);
  const stage = simulationStage(simulation);
  const run = new LabRun(lab, stage);
  expect(run.prepare()).toBeUndefined();
  return { simulation, stage, run };
}

/** Plays the solution of the step in hand, and answers what it asks. */
function solveStep(run: LabRun): void {
  expect(run.solve()).toBeUndefined();
  expect(run.look().filter(({ isMet }) => !isMet)).toEqual([]);
  const questions = run.questions();
  for (const question of questions) {
    expectSoundQuestion(question);
    expect(run.advance(), `${question.id} is not waited for`).toBe(false);
    run.settle(question.id);
  }
  expect(run.advance()).toBe(true);
}

/** Everything that is said, wherever it stands. */
function textsOf(value: unknown): BothLanguages[] {
  if (typeof value !== 'object' || value === null) return [];
  if ('de' in value && 'en' in value) return [{ de: String(value.de), en: String(value.en) }];
  return Object.values(value).flatMap(textsOf);
}

describe.each(onCluster.map((lab) => [lab.id, lab] as const))('%s', (_, lab) => {
  it('asks in each step for something that is not there yet, and its solution brings it about', () => {
    const { run } = setUp(lab);
    for (const step of lab.steps) {
      expect(run.step?.id).toBe(step.id);
      expect(run.advance(), `${step.id} is done before it begins`).toBe(false);
      solveStep(run);
    }
    expect(run.step).toBeUndefined();
  });
});

describe.each(withMistake)('%s', (_, lab, { at, wayBack }: WrongTurn) => {
  it('shows a mistake that does harm, and the way back', () => {
    const { run, simulation, stage } = setUp(lab);
    while (run.step && run.step.id !== at) solveStep(run);
    expect(run.canGoWrong).toBe(true);
    expect(run.takeWrongTurn()).toBeUndefined();
    expect(wayBack.checks.some(({ isMet }) => !isMet(simulation.world))).toBe(true);
    expect(playAtOnce(wayBack, stage)).toBeUndefined();
  });
});

describe.each(onPaper.map((lab) => [lab.id, lab] as const))('%s', (_, lab) => {
  it('asks questions with a right answer', () => {
    for (const { questions } of lab.steps) {
      expect(questions.length).toBeGreaterThan(0);
      for (const { key, ...question } of questions) expectSoundQuestion({ ...question, key: key() });
    }
  });
});

describe.each(labs.map((lab) => [lab.id, lab] as const))('%s', (id, lab) => {
  it('has the id that it is found by', () => {
    expect(labIds[labs.indexOf(lab)]).toBe(id);
  });

  it('says everything in both languages', () => {
    for (const { de, en } of textsOf(lab)) {
      expect(de.trim().length).toBeGreaterThan(3);
      expect(en.trim().length).toBeGreaterThan(3);
    }
  });

  it.each(['de', 'en'] as const)('is written as the rest of the course (%s)', (lang) => {
    const slips = textsOf(lab).flatMap((text) => typographySlips(lang, text[lang].replace(/`[^`]*`/g, '')));
    expect(slips).toEqual([]);
  });
});
