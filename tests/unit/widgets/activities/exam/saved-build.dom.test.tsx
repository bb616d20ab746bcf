/** The exam's cluster build in two tabs, and with a full storage. */
import { fireEvent } from '@testing-library/preact/pure';
import { afterEach, beforeEach, expect, it } from 'vitest';
import {
  type Attempt,
  readAttempts,
  startAttempt,
  startPractical,
  submitWritten,
  withAttempt,
} from '#course/exam/attempt.ts';
import { drawExam } from '#course/exam/draw.ts';
import { practicalStart } from '#course/exam/tasks.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { courseOutline } from '#site/course/progress-outline.ts';
import { localBank } from '#site/quizzes/bank.ts';
import Exam from '#widgets/activities/exam/Exam.tsx';
import { importProgress, readImport } from '#widgets/study/progress/backup-actions.ts';
import { localBackend } from '#widgets/ui/progress/backend.ts';
import { ProgressStore, progressStore } from '#widgets/ui/progress/store.ts';
import { stubChannels } from '../../../support/channels.ts';
import {
  closePage,
  fill,
  find,
  openPage,
  openWorkbench,
  PROMPT,
  untilText,
  waitAndPress,
} from '../../workbench/page.tsx';
import {
  changedRun,
  echo,
  echoLine,
  expectHandOver,
  exportFromNotice,
  fillStorage,
  runWithEcho,
  untilOutput,
} from '../saved-work.ts';

beforeEach(stubChannels);
afterEach(closePage);

const { path } = await courseOutline('en', () => true);
const course = { parts: [], path, tasks: [], tickets: [], lessons: {}, hours: 1 };
const bank = localBank('en');

/** A page keeps the cluster of a seed until it unloads, so each test needs a seed of its own. */
function attemptAtBuild(seed: number): Attempt {
  const [questions, keys, nowMs] = [byKey(bank), drawExam(bank, seed), Date.now()];
  const answers = Object.fromEntries(keys.map((key) => [key, rightAnswer(questions.get(key), 'en')]));
  const written = submitWritten({ ...startAttempt(keys, seed, nowMs), answers }, questions, nowMs);
  return startPractical(written, seed, nowMs);
}

const withRun = (attempt: Attempt, run: string) => ({ ...attempt, practical: { ...attempt.practical, run } });
const savedAttempt = () => readAttempts(progressStore.record)[0];
const openExam = () => openPage(<Exam lang="en" course={course} />);

function saveInOtherTab(attempt: Attempt): void {
  new ProgressStore(localBackend).update((record) => withAttempt(record, attempt, Date.now()));
}

it('the build continues from its saved run, and is handed over to another tab', async () => {
  const seed = 101;
  const run = runWithEcho(practicalStart(seed), 'earlier');
  saveInOtherTab(withRun(attemptAtBuild(seed), run));
  openExam();
  await untilOutput('earlier');
  await expectHandOver(() =>
    saveInOtherTab(withRun(savedAttempt(), changedRun(savedAttempt().practical.run))),
  );
});

it('a build that another tab begins stays there until the learner continues here', async () => {
  openExam();
  await untilText('.exam', /\S/);
  saveInOtherTab(attemptAtBuild(102));
  dispatchEvent(new StorageEvent('storage', { key: 'quorate.record /' }));
  await untilText('.continue-here', 'another tab');
  await waitAndPress('Continue here');
  await echo('here');
});

it('a build that is rescued from a full storage is imported with its last command', async () => {
  saveInOtherTab(attemptAtBuild(103));
  openExam();
  await echo('stored');
  const makeRoom = fillStorage();
  await echo('refused');
  fireEvent.blur(window);
  await fill(PROMPT, echoLine('last'));
  fireEvent.keyDown(find(PROMPT), { key: 'Enter' });
  const file = new File([await exportFromNotice()], 'progress.json');

  closePage();
  makeRoom();
  progressStore.setBackend(localBackend());
  expect(savedAttempt()).toBeUndefined();
  expect(importProgress(await readImport([file], {}))).toEqual({ code: 'imported' });
  const { clock, practical } = savedAttempt();
  expect(clock).toBeDefined();
  // The exam's own page still has the cluster in memory, so another workbench replays the imported run.
  await openWorkbench({ run: encodeURIComponent(practical.run) });
  await untilText('.term-log', /stored-42.*refused-42.*last-42/s);
});
