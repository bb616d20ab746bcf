/** Builds learner record files with a nearly completed exam, for browser tests to import. */

import {
  startAttempt,
  startPractical,
  submitPractical,
  submitWritten,
  withAttempt,
} from '#course/exam/attempt.ts';
import { drawExam } from '#course/exam/draw.ts';
import { drawIncident } from '#course/exam/incidents.ts';
import { assignmentOf, practicalStart, TASKS } from '#course/exam/tasks.ts';
import { failoversOf } from '#course/exercise/facts/failovers.ts';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { encodeRun } from '#course/run/saved-run.ts';
import { runAtOnce } from '#course/script/run.ts';
import { commandsOf, parseSolution } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { solutionsBefore, tasksOf } from '../../unit/course/exam/solution.ts';
import { incidentFor, TICKETS } from '../../unit/labs/drills/play.ts';

const SEED = 4;

function playPractical() {
  const start = practicalStart(SEED);
  const assignment = assignmentOf(SEED);
  const simulation = simulationOf(start);
  const play = (lines) => {
    runAtOnce(lines, simulation);
    simulation.apply({ kind: 'advance', ms: 415_000 });
  };
  play(solutionsBefore(tasksOf(SEED), 'failover'));
  play(parseSolution('@ fault power-off PMX1'));
  play(parseSolution('@ fault power-on PMX1'));
  play(parseSolution(`PMX2# pvesr disable ${assignment.vmid}-0\nPMX1# true`));
  const { journal, startMs, endMs, world } = simulation;
  const run = encodeRun({ scenario: start, seed: start.seed, startMs, entries: journal.entries, endMs });
  return { run, vmid: assignment.vmid, failover: failoversOf(world, assignment.vmid)[0] };
}

function passedWritten() {
  const bank = localBank('en');
  const questions = byKey(bank);
  const keys = drawExam(bank, SEED);
  const answers = Object.fromEntries(
    keys.filter((_, at) => at % 8 > 0).map((key) => [key, rightAnswer(questions.get(key), 'en')]),
  );
  const nowMs = Date.now();
  const written = submitWritten({ ...startAttempt(keys, SEED, nowMs), answers }, questions, nowMs);
  return { attempt: startPractical(written, SEED, nowMs), nowMs };
}

function passedIncident(drill: string, finishedAt: number) {
  const result = { isSolved: true, isHarmless: true, isCauseRight: true, answer: '', finishedAt };
  return { drill, variant: 1, result };
}

/** An exam whose practical cluster build has just begun. */
export function examBeforeBuild(): string {
  const { attempt, nowMs } = passedWritten();
  return formatProgress(withAttempt(EMPTY_PROGRESS, attempt, nowMs));
}

/** An exam in which only the practical cluster build is unfinished: one replication job is still disabled. */
export function nearlyPassedExam() {
  const { attempt, nowMs } = passedWritten();
  const { run, ...facts } = playPractical();
  const incidents = ['space-1', 'join-1'].map((drill) => passedIncident(drill, nowMs));
  const practical = { ...attempt.practical, run, incidents };
  return { file: formatProgress(withAttempt(EMPTY_PROGRESS, { ...attempt, practical }, nowMs)), ...facts };
}

/** An exam that lacks only the second incident. The learner has solved all drills but one, so that one is drawn. */
export function examBeforeLastIncident() {
  const { attempt: open, nowMs } = passedWritten();
  const attempt = submitPractical(
    { ...open, practical: { ...open.practical, incidents: [passedIncident('join-1', nowMs)] } },
    {
      finishedAt: nowMs,
      met: TASKS.slice(0, 9),
      measured: { downtimeS: 223, lostS: 41 },
      isRight: { downtimeS: true, lostS: true },
    },
  );
  const record = TICKETS.flatMap(({ drills }) => drills)
    .filter((drill) => drill !== 'space-2')
    .reduce(
      (known, drill) => withEntry(known, 'drills', drill, { isSolved: true, isHarmless: true }, nowMs),
      withAttempt(EMPTY_PROGRESS, attempt, nowMs),
    );
  const { drill, variant } = drawIncident(attempt, TICKETS, record);
  const { step, choices, cause } = incidentFor(drill, variant);
  const label = choices.find(({ id }) => id === cause.id).text.replaceAll('`', '');
  return { file: formatProgress(record), fix: commandsOf(step.solution)[0], cause: label };
}
