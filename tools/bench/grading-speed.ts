/**
 * Measures the time and memory that the trainer's results page needs to grade a class, from choosing the files until
 * the table is complete.
 */
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Browser } from '@playwright/test';
import { type Assignment, writeAssignment } from '#course/assignment/assignment.ts';
import { type HandIn, writeHandIn } from '#course/assignment/hand-in.ts';
import { WAIT_LIMIT_MS } from '../browser/time-limits.ts';
import { openPage, withBrowser } from './browser.ts';
import { generateClassWork } from './class-work.ts';
import { scaled } from './effort.ts';

const LEARNERS = scaled(30, 1);
const SAMPLE_MS = 250;
const GRADING_TIMEOUT_MS = scaled(1_800_000, WAIT_LIMIT_MS);

/** Returns a function that gives the resident memory of the tab's process, which runs the page and its worker. */
async function watchTab(browser: Browser): Promise<() => number> {
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  return () => {
    const kibibytes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join(',')], { encoding: 'utf8' });
    return Math.round((Math.max(...kibibytes.trim().split(/\s+/).map(Number)) * 1024) / 1e6);
  };
}

/** Runs in the page. Resolves when the table is complete, with the longest task until then (0 if none took 50 ms). */
function untilGraded(timeoutMs: number): Promise<number> {
  let longestMs = 0;
  new PerformanceObserver((list) => {
    longestMs = Math.max(longestMs, ...list.getEntries().map(({ duration }) => duration));
  }).observe({ type: 'longtask' });
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error('Grading did not finish.')), timeoutMs);
    new MutationObserver(() => {
      if (document.querySelector('.results-report[data-phase=done]')) resolve(longestMs);
    }).observe(document.body, { subtree: true, attributeFilter: ['data-phase'] });
  });
}

function measureFiles(base: string, files: readonly string[]) {
  return withBrowser(async (browser) => {
    const page = await openPage(browser);
    await page.goto(`${base}/en/trainer/results/`);
    await page.locator('.file-drop[data-state=ready]').waitFor();
    // Reading the memory needs `ps`, which a test machine may lack.
    const megabytesNow = scaled(await watchTab(browser), () => 0);
    const samples = [megabytesNow()];
    const timer = setInterval(() => samples.push(megabytesNow()), SAMPLE_MS).unref();
    const startedMs = performance.now();
    const [longestTaskMs] = await Promise.all([
      page.evaluate(untilGraded, GRADING_TIMEOUT_MS),
      page.locator('[type=file]').setInputFiles(files),
    ]);
    const seconds = (performance.now() - startedMs) / 1000;
    clearInterval(timer);
    const statuses = await page.locator('.results-report td > [aria-haspopup=dialog]').allTextContents();
    if (statuses.length === 0) throw new Error('The table shows no verdict.');
    await page.close();
    const verdicts: Record<string, number> = {};
    for (const status of statuses.map((word) => word.trim())) verdicts[status] = (verdicts[status] ?? 0) + 1;
    return { verdicts, seconds, longestTaskMs, megabytesBefore: samples[0], megabytes: Math.max(...samples) };
  });
}

/**
 * Writes the assignment and hand-ins to temporary files and measures their grading. Passing buffers instead would
 * make Playwright decode them in the page and distort the result.
 */
async function measure(base: string, assignment: Assignment, handIns: readonly HandIn[]) {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-grading-'));
  try {
    const files: string[] = [];
    for (const text of [writeAssignment(assignment), ...handIns.map(writeHandIn)]) {
      const file = join(folder, `${files.length}.json`);
      await writeFile(file, text);
      files.push(file);
    }
    return await measureFiles(base, files);
  } finally {
    await rm(folder, { recursive: true });
  }
}

/**
 * Measures the grading of one class and of ten. If `only` is `one-class`, the ten classes, which take several
 * minutes, are skipped.
 */
export async function measureGrading(base: string, only = scaled('', 'one-class')) {
  const { assignment, handIns } = await generateClassWork(LEARNERS);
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
  // The grader replays every journal (a learner's recorded inputs) without caching, so the same work under ten names
  // costs as much as ten classes.
  const classes = Array.from({ length: 10 }, (_, index) =>
    handIns.map((handIn) => ({ ...handIn, name: `${handIn.name} of class ${index + 1}` })),
  );
  const tenClasses = await measure(base, assignment, classes.flat());
  return { ...figures, tenClasses, tenTimesFactor: tenClasses.seconds / oneClass.seconds };
}
