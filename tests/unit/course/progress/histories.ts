/** A learner's activities as lists of steps. Each step takes a record and the time, and returns the changed record. */
import { withGrade } from '#course/cards/schedule.ts';
import {
  continuePractical,
  readAttempts,
  startAttempt,
  startPractical,
  submitPractical,
  submitWritten,
  withAttempt,
  withAttemptChange,
} from '#course/exam/attempt.ts';
import { BLOCKS } from '#course/exam/blueprint.ts';
import { resumeClock } from '#course/exam/clock.ts';
import { leaveIncident, nameCause, saveIncident, startIncident } from '#course/exam/incidents.ts';
import { TASKS, TASKS_TO_PASS } from '#course/exam/tasks.ts';
import { labStatus, withLabEvent } from '#course/exercise/credit.ts';
import { NO_PROGRESS, writeProgress } from '#course/exercise/progress.ts';
import { drillHelp, withDrillHelp } from '#course/progress/drills.ts';
import { EMPTY_PROGRESS, readEntry, withEntry } from '#course/progress/saved-progress.ts';
import { writeQuestionWork } from '#course/quiz/question-work.ts';
import { startRound, withNext } from '#course/quiz/round.ts';
import { toSavedRound } from '#course/quiz/saved-round.ts';
import { encodePlainRun, encodeRun } from '#course/run/saved-run.ts';

export const START_MS = Date.UTC(2027, 0, 4, 9);

const times = (count, make) => Array.from({ length: count }, (_, at) => make(at));
const choice = (option) => ({ kind: 'choice', chosen: [option] });

/** A run with this many inputs. One is compressed, as on leaving a page. */
const RUNS = times(6, (count) =>
  (count === 4 ? encodeRun : encodePlainRun)({
    scenario: 'dual-node',
    seed: 1,
    startMs: 0,
    endMs: 9000 - count,
    entries: times(count, (at) => ({
      atMs: at,
      input: { kind: 'shell.line', session: 'PMX1', text: 'date' },
    })),
  }),
);

/** Five questions for each block of the exam. The first option is right. */
const KEYS = BLOCKS.flatMap(({ modules }) => times(5, (at) => `${modules[0]}-q${at}`));
const BANK = new Map(
  KEYS.map((id) => [id, { id, type: 'single', options: [{ right: true }, { right: false }] }]),
);

const inExam = (change) => (record, nowMs) =>
  withAttemptChange(record, String(START_MS), (attempt) => change(attempt, nowMs), nowMs);
const beginExam = (record, nowMs) => withAttempt(record, startAttempt(KEYS, 1, START_MS), nowMs);
const answer = (keys) =>
  inExam((attempt) => ({ ...attempt, answers: Object.fromEntries(keys.map((key) => [key, choice(0)])) }));
const submit = inExam((attempt, nowMs) => submitWritten(attempt, BANK, nowMs));
const build = (count) =>
  inExam((attempt) => ({ ...attempt, practical: { ...attempt.practical, run: RUNS[count] } }));
const submitBuild = (met) =>
  inExam((attempt, finishedAt) =>
    submitPractical(attempt, {
      finishedAt,
      met: TASKS.slice(0, met),
      isRight: { downtimeS: true, lostS: true },
    }),
  );
const incident = (drill, cause) => [
  inExam((attempt, nowMs) => startIncident(attempt, { drill, variant: 1 }, nowMs)),
  inExam((attempt) => saveIncident(attempt, RUNS[1])),
  inExam((attempt) => saveIncident(attempt, RUNS[1], { isSolved: true, isHarmless: true })),
  inExam((attempt, nowMs) => nameCause(attempt, cause, 'right', nowMs)),
  inExam(leaveIncident),
];

/** Opening the exam's page restarts its timer, which writes the attempt. */
export const lookAtExam = inExam((attempt, nowMs) =>
  attempt.clock ? { ...attempt, clock: resumeClock(attempt.clock, nowMs) } : attempt,
);

/** Passes the exam after a failed build, a restart, a repeat and a failed incident. */
export const EXAM_STEPS = [
  beginExam,
  answer(KEYS.slice(0, 3)),
  answer(KEYS),
  submit,
  inExam((attempt, nowMs) => startPractical(attempt, 1, nowMs)),
  build(4),
  submitBuild(TASKS_TO_PASS - 1),
  inExam((attempt, nowMs) => startPractical(attempt, 2, nowMs)),
  build(1),
  submitBuild(2),
  inExam(continuePractical),
  build(2),
  submitBuild(TASKS_TO_PASS),
  ...incident('a', 'wrong'),
  ...incident('b', 'right'),
  ...incident('c', 'right'),
];

const exam =
  (...steps) =>
  (nowMs, record = EMPTY_PROGRESS) =>
    [beginExam, ...steps].reduce((before, step) => step(before, nowMs), record);
const shortCourseModule = BLOCKS.find(({ isCore }) => isCore).modules[0];

export const examWith = {
  answers: exam(answer(KEYS.slice(0, 3))),
  failedWritten: exam(answer(KEYS.slice(0, 3)), submit),
  narrowlyPassed: exam(answer(KEYS.filter((key) => !key.endsWith('q0'))), submit),
  lopsided: exam(answer(KEYS.filter((key) => !key.startsWith(`${shortCourseModule}-`))), submit),
};

/** An activity whose steps write these values to one entry. */
const writing = (name, section, id, values) => ({
  name,
  steps: values.map((value) => (record, nowMs) => withEntry(record, section, id, value, nowMs)),
  read: (record) => readEntry(record, section, id),
});

function roundStates(seed) {
  const states = [startRound(['a', 'b'], seed)];
  for (const key of ['a', 'b']) {
    const round = states.at(-1);
    const answered = { ...round, given: { ...round.given, [key]: choice(0) } };
    states.push(answered, withNext(answered));
  }
  return states.map(toSavedRound);
}

const LAB = { id: 'LAB-01', steps: [{ id: 'z' }, { id: 'y' }, { id: 'x' }] };
const labAt = (step, inputs) => ({
  run: RUNS[inputs],
  ...writeProgress(
    { ...NO_PROGRESS, step, marks: times(step + 1, (at) => ({ position: at, atMs: 0 })) },
    LAB,
  ),
});
const LAB_STATES = [labAt(0, 1), labAt(0, 2), labAt(1, 2), labAt(2, 4), labAt(3, 5)];
const sheet = (count, isFinished) =>
  writeQuestionWork({
    answers: Object.fromEntries(times(count, (at) => [`q${at}`, choice(0)])),
    at: 0,
    flagged: [],
    isFinished,
  });

/** `read` returns what shows how far the activity has come, without the times at which it was done. */
export const ACTIVITIES = [
  {
    name: 'the exam',
    steps: EXAM_STEPS,
    look: lookAtExam,
    read: (record) =>
      JSON.stringify([readAttempts(record), readEntry(record, 'grades', String(START_MS))], (key, value) =>
        key.endsWith('At') ? undefined : value,
      ),
  },
  writing('two rounds of a quiz', 'quizzes', 'zfs', [...roundStates(9), ...roundStates(1)]),
  writing(
    'a score',
    'scores',
    'zfs',
    times(3, (right) => ({ right, total: 3 })),
  ),
  writing(
    'the sandbox',
    'runs',
    'page:sandbox sandbox',
    RUNS.map((run) => ({ run })),
  ),
  writing('a lab that is played twice', 'runs', 'page:labs/one lab', [...LAB_STATES, ...LAB_STATES]),
  writing('a paper lab', 'runs', 'page:labs/two lab', [
    { step: 'z', answered: 'a~b', solved: '2' },
    { step: 'y', solved: '3' },
    { step: '_end', solved: '4' },
  ]),
  writing('two cases of a drill', 'runs', 'drill:space-1', [
    { case: '7', run: RUNS[3] },
    { case: '7', run: RUNS[3], result: 'asking' },
    { case: '7', run: RUNS[3], result: 'closed' },
    { case: '2', run: RUNS[1] },
  ]),
  writing('an assigned quiz', 'runs', 'assignment:a/t', [sheet(1, false), sheet(2, false), sheet(2, true)]),
  writing('a lesson', 'lessons', 'L1.1', [true]),
  {
    name: 'the credit for a lab',
    steps: LAB.steps.map(
      ({ id }) =>
        (record, nowMs) =>
          withLabEvent(record, LAB, { kind: 'done', step: id }, nowMs),
    ),
    read: (record) => [labStatus(record, LAB.id), readEntry(record, 'runs', `lab:${LAB.id}`)],
  },
  {
    name: 'a flash card',
    steps: times(3, () => (record, nowMs) => {
      const history = withGrade(readEntry(record, 'cards', 'term/vdev'), 3, nowMs);
      return withEntry(record, 'cards', 'term/vdev', history, nowMs);
    }),
    read: (record) => readEntry(record, 'cards', 'term/vdev')?.reps,
  },
  {
    name: 'the hints of a drill',
    steps: times(3, () => (record) => withDrillHelp(record, 'space-1', 'hints', START_MS)),
    read: (record) => drillHelp(record, 'space-1'),
  },
];
