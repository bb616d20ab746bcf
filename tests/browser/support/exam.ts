/** An exported record with a passed written part and a practical part in which one replication job is still disabled. */

import { playAtOnce } from '../../../src/course/demo/step-run.ts';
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
import { simulationStage } from '../../../src/course/script/stage.ts';
import { simulationOf } from '../../../src/course/start/simulation.ts';
import { localBank } from '../../../src/site/quizzes/bank.ts';
import { buildCommands } from '../../unit/course/exam/solution.ts';

const SEED = 4;

function playPractical() {
  const start = practicalStart(SEED);
  const assignment = assignmentOf(SEED);
  const simulation = simulationOf(start);
  const stage = simulationStage(simulation);
  const play = (commands, faults = []) => {
    playAtOnce({ id: '', commands, faults, checks: [], timeoutMs: 300_000 }, stage);
    stage.apply({ kind: 'advance', ms: 415_000 });
  };
  play(buildCommands(assignment));
  play([], [{ kind: 'power-off', host: 'PMX1' }]);
  play([], [{ kind: 'power-on', host: 'PMX1' }]);
  play([
    { on: 'PMX2', line: `pvesr disable ${assignment.vmid}-0` },
    { on: 'PMX1', line: 'true' },
  ]);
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
