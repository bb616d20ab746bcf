/** A trainer and a learner, each in a fresh profile. Only a link and files pass between them. */
import { type Browser, expect, type Page } from '@playwright/test';
import { answerQuiz, compose, handIn, quizOf, share, tasksOf } from '../support/assignment.ts';
import { DRILL, recordDrill, typeCommand } from '../support/make-exercise.ts';
import { dropFiles, readTable, waitForGrading } from '../support/results.ts';
import { goToNextStep } from '../support/task-pane.ts';
import { test } from '../support/test.ts';

const CREATE_POOL = 'zpool create tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B';
const ADD_STORAGE = 'pvesm add zfspool vmdata --pool tank';

async function freshLearner(browser: Browser, link: string): Promise<Page> {
  const page = await (await browser.newContext()).newPage();
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  await page.goto(link);
  return page;
}

const startTask = (page: Page, at: number) => tasksOf(page).nth(at).getByRole('link').click();

async function typeOn(page: Page, host: string, line: string): Promise<void> {
  await page.getByRole('tab', { name: host, exact: true }).click();
  await typeCommand(page, line);
}

async function leaveTask(page: Page): Promise<void> {
  await page.getByRole('link', { name: 'Continue with the assignment' }).click();
}

test('a recorded drill, a lab and a quiz are assigned, handed in and graded', async ({ page, browser }) => {
  await recordDrill(page);
  await page.getByRole('link', { name: 'Add to an assignment' }).click();
  await compose(page, 'Day 1', [
    ['Lab', { Lab: 'L7.1' }],
    ['Quiz', { 'Part of the course': 'M2' }],
  ]);
  const { link, file } = await share(page);
  const questions = quizOf(file);
  const all = `${questions.length} of ${questions.length} correct`;

  const ada = await freshLearner(browser, link);
  await startTask(ada, 0);
  await expect(ada.getByText('This exercise is not part of the course.')).toBeVisible();
  await expect(ada.getByRole('link', { name: 'Back to the assignment' })).toBeVisible();
  await typeOn(ada, DRILL.host, DRILL.solution);
  await goToNextStep(ada);
  await leaveTask(ada);
  await startTask(ada, 1);
  await ada.getByRole('button', { name: /^Help: hint/ }).click();
  await typeOn(ada, 'PMX2', CREATE_POOL);
  await goToNextStep(ada);
  await typeOn(ada, 'PMX2', ADD_STORAGE);
  await goToNextStep(ada);
  await leaveTask(ada);
  await startTask(ada, 2);
  await answerQuiz(ada, questions);
  await expect(tasksOf(ada)).toHaveText([/Passed$/, /Passed$/, /Passed$/]);
  const complete = JSON.parse(String((await handIn(ada, 'Ada')).buffer));
  await ada.context().close();

  /** Ada's journal up to a command. Without `outcome`, nothing shows that it once went on. */
  const before = (task: string, line: string) => {
    const { entries, endMs } = complete.work[task].journal;
    return {
      entries: entries.slice(
        0,
        entries.findIndex(({ input }) => input.text === line),
      ),
      endMs,
    };
  };
  const cut = structuredClone({ ...complete, name: 'Ada, cut' });
  Object.assign(cut.work.t2.journal, before('t2', ADD_STORAGE));
  const work = { t1: { journal: before('t1', DRILL.solution) }, t2: { journal: before('t2', ADD_STORAGE) } };
  const partial = { ...complete, name: 'Ben', work };

  await page.getByRole('dialog').getByRole('link', { name: 'Results' }).click();
  await dropFiles(
    page,
    [complete, cut, partial].map((one) => ({ name: `${one.name}.json`, text: JSON.stringify(one) })),
  );
  await waitForGrading(page, 3);
  const rows = await readTable(page);
  const cells = (...texts: string[]) => texts.map((text) => expect.stringMatching(new RegExp(`^${text}`)));
  expect(rows).toMatchObject([
    { name: 'Ada', passed: '3 of 3', cells: cells('Passed', 'Passed.*1× hint', `Passed.*${all}`) },
    {
      name: 'Ada, cut',
      passed: '2 of 3',
      cells: cells('Passed', 'Cannot be graded.*Replay ends differently', 'Passed'),
    },
    {
      name: 'Ben',
      passed: '0 of 3',
      cells: cells('Not passed.*0 of 1', 'Not passed.*2 of 5 goals', 'Not begun'),
    },
  ]);
  await expect(page.locator('.results-missed').first()).toContainText(DRILL.goal);
});
