/** Time and memory that the results page needs to grade a class, from choosing the files to the complete table. */
import { execFileSync } from 'node:child_process';
import type { Browser } from '@playwright/test';
import { type Assignment, writeAssignment } from '../../src/course/assignment/assignment.ts';
import { type HandIn, writeHandIn } from '../../src/course/assignment/hand-in.ts';
import { LAPTOP, withBrowser } from './browser.ts';
import { classWork } from './class-work.ts';

const LEARNERS = 30;
const SAMPLE_MS = 250;
const TIMEOUT_MS = 1_800_000;

/** Returns a function that gives the resident memory of the tab's process, which runs the page and its worker. */
async function watchTab(browser: Browser): Promise<() => number> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  return () => {
    const kibibytes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join(',')], { encoding: 'utf8' });
    return Math.round((Math.max(...kibibytes.trim().split(/\s+/).map(Number)) * 1024) / 1e6);
  };
}

function measure(base: string, assignment: Assignment, handIns: readonly HandIn[]) {
  const files = [writeAssignment(assignment), ...handIns.map(writeHandIn)].map((text, index) => ({
    name: `${index}.json`,
    mimeType: 'application/json',
    buffer: Buffer.from(text),
  }));
  return withBrowser(async (browser) => {
    const page = await browser.newPage(LAPTOP);
    await page.goto(`${base}/en/trainer/results/`);
    await page.locator('.file-drop[data-state=ready]').waitFor();
    const megabytesNow = await watchTab(browser);
    const samples = [megabytesNow()];
    const timer = setInterval(() => samples.push(megabytesNow()), SAMPLE_MS).unref();
    const startedMs = performance.now();
    await page.locator('[type=file]').setInputFiles(files);
    await page.locator('.results-report[data-phase=done]').waitFor({ timeout: TIMEOUT_MS });
    const seconds = (performance.now() - startedMs) / 1000;
    clearInterval(timer);
    const statuses = await page.locator('.results-report td > [aria-haspopup=dialog]').allTextContents();
    const verdicts: Record<string, number> = {};
    for (const status of statuses.map((word) => word.trim())) verdicts[status] = (verdicts[status] ?? 0) + 1;
    return { verdicts, seconds, megabytesBefore: samples[0], megabytes: Math.max(...samples) };
  });
}

/** `only`: `one-class` leaves out the ten classes, which take several minutes. */
export async function measureGrading(base: string, only?: string) {
  const { assignment, handIns } = await classWork(LEARNERS);
  const journals = handIns.flatMap(({ work }) => Object.values(work).flatMap(({ journal }) => journal ?? []));
  const mean = (values: readonly number[]) =>
    Math.round(values.reduce((sum, value) => sum + value, 0) / values.length);
  const oneClass = await measure(base, assignment, handIns);
  const figures = {
    inputsPerJournal: mean(journals.map(({ entries }) => entries.length)),
    virtualMinutesPerJournal: mean(journals.map(({ endMs }) => endMs / 60_000)),
    oneClass,
  };
  if (only === 'one-class') return figures;
  // The grader remembers no journal, so the same work under ten names costs as much as ten classes.
  const classes = Array.from({ length: 10 }, (_, index) =>
    handIns.map((handIn) => ({ ...handIn, name: `${handIn.name} of class ${index + 1}` })),
  );
  const tenClasses = await measure(base, assignment, classes.flat());
  return { ...figures, tenClasses, tenTimesFactor: tenClasses.seconds / oneClass.seconds };
}
