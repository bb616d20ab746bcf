/** An exported record with a passed written part and a practical part in which one replication job is still disabled. */

import {
  startAttempt,
  startPractical,
  submitWritten,
  withAttempt,
} from '../../../src/course/exam/attempt.ts';
import { drawExam } from '../../../src/course/exam/draw.ts';
import { failoversOf } from '../../../src/course/exam/failovers.ts';
import { assignmentOf, practicalStart } from '../../../src/course/exam/tasks.ts';
import { byKey } from '../../../src/course/quiz/local-bank.ts';
import { rightAnswer } from '../../../src/course/quiz/right-answer.ts';
import { formatRecord } from '../../../src/course/record/format.ts';
import { EMPTY_RECORD } from '../../../src/course/record/record.ts';
import { encodeRun } from '../../../src/course/saved-run.ts';
import { runAtOnce } from '../../../src/course/script/run.ts';
import { parseSolution } from '../../../src/course/script/script.ts';
import { simulationOf } from '../../../src/course/start/simulation.ts';
import { localBank } from '../../../src/site/quizzes/bank.ts';
import { solutionsBefore, tasksOf } from '../../unit/course/exam/solution.ts';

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

export function nearlyPassedExam() {
  const bank = localBank('en');
  const questions = byKey(bank);
  const keys = drawExam(bank, SEED);
  const answers = Object.fromEntries(
    keys.filter((_, at) => at % 8 > 0).map((key) => [key, rightAnswer(questions.get(key), 'en')]),
  );
  const nowMs = Date.now();
  const written = submitWritten({ ...startAttempt(keys, SEED, nowMs), answers }, questions, nowMs);
  const attempt = startPractical(written, SEED, nowMs);
  const { run, ...facts } = playPractical();
  const record = withAttempt(EMPTY_RECORD, { ...attempt, practical: { ...attempt.practical, run } }, nowMs);
  return { file: formatRecord(record), ...facts };
}
