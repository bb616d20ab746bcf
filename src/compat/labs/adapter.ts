/** Converts a lab in the TypeScript format of versions 0.1.0 and 0.2.0 into an exercise. */

import { roundWithinTolerance } from '../../course/exercise/bind-question.ts';
import type { Exercise, Goal, Question, Step, World } from '../../course/exercise/exercise.ts';
import { localQuestion } from '../../course/quiz/local-question.ts';
import type { ScriptLine } from '../../course/script/script.ts';
import { inLanguage, type Lang } from '../../i18n/language.ts';
import type { Lab, LabCheck, LabStep, PaperLab, PaperStep } from './lab.ts';
import type { AnswerKey } from './question.ts';
import type { BothLanguages, DemoStep } from './screenplay.ts';

const localise = (text: BothLanguages, lang: Lang): string => inLanguage({ ...text }, lang) ?? '';

function linesOf({ faults = [], commands }: DemoStep): readonly ScriptLine[] {
  return [
    ...faults.map((fault): ScriptLine => ({ kind: 'fault', fault })),
    ...commands.map(
      ({ on, line, answers, until }): ScriptLine => ({
        kind: 'command',
        host: on,
        text: line,
        exit: 'ends',
        isFresh: true,
        answers,
        stopWhen: until && { text: line, isMet: until },
      }),
    ),
  ];
}

export function setupOf(steps: readonly DemoStep[]): readonly ScriptLine[] {
  return steps.flatMap((step) => [
    ...linesOf(step),
    { kind: 'until', conditions: step.checks.map(({ reason, isMet }) => ({ text: reason.en, isMet })) },
  ]);
}

function adaptQuestion(
  id: string,
  question: BothLanguages,
  key: (world?: World) => AnswerKey,
  lang: Lang,
): Question {
  const ask: Question['ask'] = (world) => {
    const local = localQuestion({ ...key(world), id, lesson: '', question }, lang);
    return local.type === 'numeric'
      ? { ...local, value: roundWithinTolerance(local.value, local.tolerance) }
      : local;
  };
  return { id, text: localise(question, lang), ask };
}

function textsOnly(
  {
    id,
    title,
    caption,
    say: done,
    hints = [],
  }: Omit<PaperStep, 'questions' | 'hints'> & Partial<Pick<PaperStep, 'hints'>>,
  lang: Lang,
): Step {
  return {
    id,
    title: localise(title, lang),
    task: localise(caption, lang),
    done: localise(done, lang),
    notes: '',
    hints: hints.map((hint) => localise(hint, lang)),
    solution: [],
    goals: [],
    guards: [],
    advice: [],
    buttons: [],
    questions: [],
    show: [],
    timeoutMs: 0,
  };
}

function adaptStep(step: DemoStep & Partial<LabStep>, lang: Lang): Step {
  const { buttons = [], questions = [], timeoutMs, waitMs, clock, conceal } = step;
  const checks: readonly LabCheck[] = step.checks;
  const goalOf = ({ id, isMet, goal, reason }: LabCheck): Goal => ({
    id,
    isMet,
    text: localise(goal ?? reason, lang),
  });
  return {
    ...textsOnly(step, lang),
    timeoutMs,
    waitMs,
    clock,
    conceal,
    solution: linesOf(step),
    goals: checks.filter(({ goal }) => goal).map(goalOf),
    guards: checks.filter(({ goal }) => !goal).map(goalOf),
    advice: checks.flatMap(({ id, advice }) =>
      advice ? [{ id, goal: id, isMet: advice.when, text: localise(advice.text, lang) }] : [],
    ),
    buttons: buttons.map(({ label, fault }) => ({ label: localise(label, lang), fault })),
    questions: questions.map(({ id, question, key }) =>
      adaptQuestion(id, question, (world) => key(world as World), lang),
    ),
  };
}

export function adaptLab(lab: Lab | PaperLab, lang: Lang, lesson?: string): Exercise {
  const { id, minutes } = lab;
  const common = {
    id,
    kind: 'lab' as const,
    revision: 1,
    lang,
    lesson,
    minutes,
    title: localise(lab.title, lang),
    intro: localise(lab.goal, lang),
    onHardware: localise(lab.onHardware, lang),
    releasedSteps: lab.steps.map((step) => step.id),
  };
  if (!('scenario' in lab)) {
    const steps = lab.steps.map((step) => ({
      ...textsOnly(step, lang),
      questions: step.questions.map((one) => adaptQuestion(one.id, one.question, one.key, lang)),
    }));
    return { ...common, tool: lab.tool, setups: {}, steps };
  }
  const { scenario, before, view, needsNewest, wrongTurn } = lab;
  return {
    ...common,
    view,
    needsNewest,
    start: before.length > 0 ? { cluster: scenario, setup: [{ lab: id }] } : { cluster: scenario },
    setups: { 1: setupOf(before) },
    steps: lab.steps.map((step) => adaptStep(step, lang)),
    mistake: wrongTurn && {
      at: wrongTurn.at,
      step: adaptStep(wrongTurn.step, lang),
      wayBack: adaptStep(wrongTurn.wayBack, lang),
    },
  };
}
