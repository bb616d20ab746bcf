/** Pages that the browser runs before the learner opens them. */
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { nearlyPassedExam } from './support/exam.ts';
import { STARTED, type Tab, test } from './support/prerendering.ts';

const LESSON = '/en/clustering/quorum/';
const LAB = '/en/labs/lab-02/';
// The sidebar's entry comes from leaving the page before.
const STORED = "[{ ...localStorage }, { ...sessionStorage, 'sl-sidebar-state': '' }]";
const RECORD = "localStorage.getItem('quorate.record /')";
const WAS_PREPARED = "performance.getEntriesByType('navigation')[0].activationStart > 0";
const OUTPUT = "$('.term-log').textContent";

async function enter(tab: Tab, word: string): Promise<void> {
  await tab.poll(`${STARTED} && ${OUTPUT}.includes('Debian')`).toBe(true);
  await tab.enter('.term-entry input', `echo ${word}-$((6*7))`);
  await tab.poll(OUTPUT).toContain(`${word}-42`);
  await tab.poll(RECORD).toContain(`echo ${word}`);
}

async function readToLabLink(tab: Tab): Promise<void> {
  await tab.open(LESSON);
  // A lesson whose end stays in view would mark itself as read.
  await tab.run("$('[data-mark-read]').style.display = 'none'");
  await tab.run("localStorage.setItem('quorate-terminal', 'plain')");
  await tab.run("$('a[data-lab]').scrollIntoView({ block: 'center' })");
}

test('a prepared lab leaves storage untouched until it is opened', async ({ tabs }) => {
  const tab = await tabs.create();
  await tab.open('/en/labs/');
  const before = await tab.run(STORED);
  await tab.hover(`.map-row a[href="${LAB}"]`);
  await tabs.prepared(LAB);
  // "Build a cluster" saves its input mode as soon as it starts.
  await tab.open('/en/course/');
  await tab.hover('.path a[href="/en/first-hour/"]');
  const lab = await tabs.prepared('/en/first-hour/');
  expect(await tab.run(STORED)).toEqual(before);
  await tab.followTo(lab);
  await lab.run(`$('[data-control="page:cluster"]').click()`);
  await lab.poll(`$('[data-control="button:cluster.create"]').textContent`).toContain('Create Cluster');
  expect(await lab.run(WAS_PREPARED)).toBe(true);
  expect(await lab.run("localStorage['quorate-input-mode']")).toBe('click');
});

test('a prepared lab keeps the progress and the work that were saved meanwhile', async ({ tabs }) => {
  const lesson = await tabs.create();
  await readToLabLink(lesson);
  const lab = await tabs.prepared(LAB);
  await lesson.run("$('[data-mark-read] button').click()");
  await lesson.followTo(lab);
  await enter(lab, 'first');
  expect(await lab.run(WAS_PREPARED)).toBe(true);
  expect(Object.keys(JSON.parse(await lab.run(RECORD)).sections.lessons)).toContain('L1.3');

  const other = await tabs.create();
  await readToLabLink(other);
  const outdated = await tabs.prepared(LAB);
  await outdated.poll(OUTPUT).toContain('first-42');
  await enter(lab, 'second');
  // While it is open, the first tab may save once more and so take the lab back from the new one.
  await lab.open('/en/about/');
  await other.followTo(outdated);
  await outdated.poll(OUTPUT).toContain('second-42');
  await enter(outdated, 'third');
  expect(await outdated.run(RECORD)).toMatch(/echo first.*echo second.*echo third/);
});

test('a prepared exam does not start, a lesson counts no visit, and a clock stands', async ({ tabs }) => {
  const tab = await tabs.create();
  await tab.open('/en/about/');
  await tab.run(`localStorage.setItem('quorate.record /', ${JSON.stringify(nearlyPassedExam().file)})`);
  const before = await tab.run(STORED);
  // The address bar can prerender any page, as these links do.
  const force = async (path: string, isReady = "document.readyState === 'complete'") => {
    await tab.run(`$('main').insertAdjacentHTML('afterbegin', '<a data-prerender href="${path}">Open</a>')`);
    return tabs.prepared(path, isReady);
  };
  const exam = await force('/en/exam/final/');
  await force(LESSON);
  const sandbox = await force('/en/sandbox/', `${OUTPUT}.includes('Debian')`);
  const clock = "$('.wb-clock').textContent";
  const time = await sandbox.run(clock);
  expect(time).toMatch(/\d:\d\d/);
  await sleep(2000);
  expect(await sandbox.run(clock)).toBe(time);
  expect(await exam.run("$('main astro-island').hasAttribute('ssr')")).toBe(true);
  expect(await tab.run(STORED)).toEqual(before);
  await tab.followTo(sandbox);
  await sandbox.poll(`${clock} !== ${JSON.stringify(time)}`).toBe(true);
});
