/** A learner's device. It plays the course's real labs, drills and questions, and saves the work as their pages do. */
import * as fc from 'fast-check';
import { vi } from 'vitest';
import { DONT_KNOW, drawPlacement, gradePlacement, withPlacementAnswer } from '#course/advice/placement.ts';
import { assignmentId } from '#course/assignment/assignment.ts';
import { withAssignment, workKey } from '#course/assignment/saved.ts';
import { withLabEvent } from '#course/exercise/credit.ts';
import { drawQuiz } from '#course/quiz/draw.ts';
import { readQuestionWork, withFirstAnswer, writeQuestionWork } from '#course/quiz/question-work.ts';
import { scoreOf, startRound, withAnswer, withNext } from '#course/quiz/round.ts';
import { toSavedRound } from '#course/quiz/saved-round.ts';
import { runAtOnce } from '#course/script/run.ts';
import { COURSE, PLACEMENT_QUESTIONS } from '#site/course/course-map.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { placementModules } from '#site/quizzes/placement.ts';
import { courseTicketStore, TicketWork } from '#widgets/activities/drill/ticket-work.ts';
import { SavedAttempt, StepsStore, ticketStore } from '#widgets/activities/shared-exercise/saved-attempt.ts';
import { ProgressStore } from '#widgets/ui/progress/store.ts';
import { quickSave } from '#widgets/workbench/scene/quick-save.ts';
import { scriptTargetOf } from '#widgets/workbench/scene/script-target.ts';
import { labTask, openDrill } from '../../../course/assignment/grading.ts';
import { customExercise } from '../../../course/assignment/own-exercise.ts';
import { afterReading, planOf, play, questionOf, right, wrong } from '../../../course/practice/learner.ts';
import { noon } from '../../../course/practice/small-course.ts';
import { openLab } from '../../../labs/learner.ts';
import { openScene } from '../../workbench/scene/open-scene.ts';

export const LAB = await loadExercise('LAB-06');
export const DRILL = 'space-2';
export const QUIZ = 'quiz';

const drill = await openDrill(DRILL);
const repair = customExercise(
  [{ id: 'fix', solution: 'PMX2# systemctl start corosync', goals: [{ id: 'q', quorate: 'PMX1' }] }],
  { kind: 'drill', start: { cluster: 'pair', setup: 'PMX2# systemctl stop corosync\n@ advance 1m' } },
);
const BANK = localBank('en');
const MODULES = placementModules(COURSE, PLACEMENT_QUESTIONS, BANK);
const QUIZ_KEYS = drawQuiz(localBank('en', 'M2'), 1, 10);
const EXAM_KEYS = drawQuiz(BANK, 2, 30);

const TASKS = [
  labTask(LAB),
  drill.task,
  repair.task,
  { kind: 'quiz', questions: QUIZ_KEYS, seed: 1 },
  { kind: 'exam', questions: EXAM_KEYS, seed: 1 },
].map((task, at) => ({ id: `t${at + 1}`, title: task.kind, ...task }));
export const ASSIGNMENT = { title: 'Day 1', note: '', createdAt: 1, tasks: TASKS };

export function memoryBackend(text = null) {
  const backend = {
    load: () => text,
    save(next) {
      text = next;
      return true;
    },
    subscribe: () => () => {},
  };
  return backend;
}

function keyOf(store, kind) {
  store.update((record) => withAssignment(record, ASSIGNMENT, Date.now()));
  return workKey(assignmentId(ASSIGNMENT), TASKS.find((task) => task.kind === kind).id);
}

/** How a learner goes about an exercise. */
const style = fc.record({
  isFinished: fc.nat(3).map(Boolean),
  isHarmful: fc.boolean(),
  takesHint: fc.boolean(),
});

/** How a learner answers: each tenth of the questions rightly or not. Weak and strong learners are equally likely. */
const knowledge = fc.record({
  tenths: fc.oneof(
    fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6, 7, 8, 9], { minLength: 7 }),
    fc.shuffledSubarray([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]),
  ),
  isFinished: fc.nat(3).map(Boolean),
});

function answersTo(keys, { tenths, isFinished }, miss = wrong) {
  return keys.slice(0, isFinished ? undefined : -2).map((key, at) => {
    const question = questionOf(key);
    return [
      question,
      tenths.includes(Math.floor((at * 10) / keys.length)) ? right(question) : miss(question),
    ];
  });
}

async function playLab(lab, { isFinished, isHarmful, takesHint }, report) {
  const learner = await openLab(lab, undefined, undefined, report);
  if (takesHint) learner.controller.countHelp('hints');
  for (const step of lab.steps.slice(0, isFinished ? undefined : -1)) {
    const harm = lab === LAB ? 'zpool offline r1 /root/f0' : 'pvecm expected 1';
    if (isHarmful && step === lab.steps.at(-1)) learner.type('PMX1', harm);
    if (learner.view().stepIndex < lab.steps.length) learner.solve();
    for (const question of learner.view().questions) learner.controller.settle(question.id, right(question));
  }
  return learner;
}

/** Plays an exercise with steps, and saves the attempt under `key`. */
async function playAttempt(store, key, lab, how) {
  const events = [];
  const { scene, controller } = await playLab(lab, how, (event) => events.push(event));
  const steps = new StepsStore(new SavedAttempt(store, key), lab, scene);
  for (const event of events) steps.report(event);
  steps.write({ run: quickSave(scene), ...controller.fields });
}

async function playDrill(saved, { isFinished, isHarmful, takesHint }) {
  const { task, incident } = drill;
  const scene = openScene('drill', { scenario: incident.start, lang: 'en' });
  const ticket = new TicketWork(task.case, incident, scene, saved);
  await scene.wake();
  if (takesHint) ticket.showHint();
  runAtOnce(incident.step.solution, scriptTargetOf(scene), incident.step);
  if (isHarmful)
    scene.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: incident.names.a } });
  if (isFinished) ticket.close();
  ticket.write({ run: quickSave(scene), ...ticket.fields() });
  ticket.answer(takesHint ? '' : incident.cause.id);
}

function answerSheet(store, kind, keys, how) {
  const work = answersTo(keys, how).reduce(
    (sheet, [question, answer]) => withFirstAnswer(sheet, keys, question, answer),
    readQuestionWork(),
  );
  store.set('runs', keyOf(store, kind), writeQuestionWork(work));
}

function takeQuiz(store, how) {
  const round = answersTo(QUIZ_KEYS, how).reduce(
    (before, [question, answer]) => withNext(withAnswer(before, question, answer)),
    startRound(QUIZ_KEYS, 1),
  );
  store.set('quizzes', QUIZ, toSavedRound(round));
  store.set('scores', QUIZ, scoreOf(round));
}

function takePlacement(store, how) {
  const seed = Date.now() % 1_000_003;
  const keys = drawPlacement(BANK, MODULES, seed);
  const answers = answersTo(keys, how, () => DONT_KNOW);
  const round = answers.reduce(
    (before, [, answer]) => withPlacementAnswer(before, answer),
    startRound(keys, seed),
  );
  const questions = new Map(keys.map((key) => [key, questionOf(key)]));
  if (how.isFinished) store.set('placement', 'result', gradePlacement(round, questions, MODULES, Date.now()));
  else store.set('quizzes', 'placement', toSavedRound(round));
}

/** Plays one round a day, with only right or only wrong answers. */
async function practise(store, rounds) {
  let record = { ...store.record, sections: { ...afterReading().sections, ...store.record.sections } };
  for (const [day, isRight] of rounds.entries())
    record = await play(planOf(record, Date.now() + day * 86_400_000, day), isRight ? right : wrong);
  store.update(() => record);
}

const ACTIVITIES = {
  lab: [
    style,
    (store, how) =>
      playLab(LAB, how, (event) => store.update((record) => withLabEvent(record, LAB, event, Date.now()))),
  ],
  drill: [style, (store, how) => playDrill(courseTicketStore(store, DRILL), how)],
  quiz: [knowledge, takeQuiz],
  placement: [knowledge, takePlacement],
  practice: [fc.array(fc.nat(4).map(Boolean), { minLength: 1, maxLength: 8, size: 'max' }), practise],
  assignedLab: [style, (store, how) => playAttempt(store, keyOf(store, 'lab'), LAB, how)],
  assignedDrill: [
    style,
    (store, how) => playDrill(ticketStore(new SavedAttempt(store, keyOf(store, 'drill'))), how),
  ],
  assignedExercise: [
    style,
    (store, how) => playAttempt(store, keyOf(store, 'exercise'), repair.exercise, how),
  ],
  assignedQuiz: [knowledge, (store, how) => answerSheet(store, 'quiz', QUIZ_KEYS, how)],
  assignedExam: [knowledge, (store, how) => answerSheet(store, 'exam', EXAM_KEYS, how)],
};

/** What a learner does on one device: most of the activities, each on a day of its own choosing. */
export const plans = fc.record(
  Object.fromEntries(
    Object.entries(ACTIVITIES).map(([name, [how]]) => [
      name,
      fc.option(fc.record({ day: fc.nat(20), how }), { freq: 6 }),
    ]),
  ),
);

/** Plays a plan on a new device, and returns its record. It sets the system time. */
export async function recordAfter(plan) {
  const store = new ProgressStore(() => memoryBackend());
  for (const [name, session] of Object.entries(plan)) {
    if (!session) continue;
    vi.setSystemTime(noon(session.day));
    await ACTIVITIES[name][1](store, session.how);
  }
  return store.record;
}
