/**
 * Measures how long saving blocks the page when the learner record (the progress kept in localStorage) holds a
 * completed course, and how large that record is.
 */

import { withGrade } from '../../src/course/cards/schedule.ts';
import { startAttempt, submitWritten, withAttempt } from '../../src/course/exam/attempt.ts';
import { drawExam } from '../../src/course/exam/draw.ts';
import type { Exercise } from '../../src/course/exercise/exercise.ts';
import { playStep } from '../../src/course/exercise/play.ts';
import { byKey } from '../../src/course/quiz/local-bank.ts';
import { rightAnswer } from '../../src/course/quiz/right-answer.ts';
import { formatRecord } from '../../src/course/record/format.ts';
import { EMPTY_RECORD, withEntry } from '../../src/course/record/record.ts';
import type { Section, Values } from '../../src/course/record/sections.ts';
import { encodePlainRun } from '../../src/course/run/saved-run.ts';
import { loadSimulation } from '../../src/course/start/simulation.ts';
import type { Start } from '../../src/course/start/start.ts';
import { COURSE, LESSONS } from '../../src/site/course/course-map.ts';
import { labIds, loadExercise, loadSetup } from '../../src/site/exercises/index.ts';
import { localBank } from '../../src/site/quizzes/bank.ts';
import { LAPTOP, withBrowser } from './browser.ts';
import { measureWallMs, quantile } from './measure.ts';

const CARDS = 500;
const DRILLS = 30;
const EXAMS = 10;

/**
 * Plays a lab's solution and encodes the run without compression, as autosave does. Returns the encoded run and the
 * encoding time.
 */
async function solve(lab: Exercise, scenario: Start): Promise<{ run: string; encodeMs: number }> {
  const simulation = await loadSimulation(scenario, loadSetup);
  for (const step of lab.steps) playStep(step, simulation);
  const { journal, startMs, endMs } = simulation;
  const saved = { scenario, seed: 1, startMs, endMs, entries: journal.entries };
  const run = encodePlainRun(saved);
  const encodeMs = measureWallMs(() => encodePlainRun(saved));
  return { run, encodeMs };
}

function completedRecord(runs: readonly string[]): string {
  const nowMs = Date.now();
  let record = EMPTY_RECORD;
  const set = <S extends Section, V extends Values[S]>(section: S, id: string, value: V) => {
    record = withEntry(record, section, id, value, nowMs);
  };
  const bank = localBank('en');
  const questions = byKey(bank);
  const answers = Object.fromEntries(bank.map(({ variants: [one] }) => [one.id, rightAnswer(one, 'en')]));
  for (const { id } of LESSONS) set('lessons', id, true);
  for (const id of labIds) set('labs', id, { finishedAt: nowMs, hints: 3, solutions: 1 });
  for (let at = 0; at < labIds.length + LESSONS.length + DRILLS; at++)
    set('runs', `page:activity ${at}`, { run: runs[at % runs.length] ?? '' });
  for (let at = 0; at < DRILLS; at++) set('drills', `drill-${at}`, { isSolved: true, isHarmless: true });
  for (let at = 0; at < CARDS; at++) set('cards', `card-${at}`, withGrade(undefined, 3, nowMs));
  for (const [key, answer] of Object.entries(answers)) set('answers', key, { answer, isRight: true });
  for (const { id, slug } of COURSE) {
    const given = Object.entries(answers).filter(([key]) => key.startsWith(`${id}-`));
    set('quizzes', slug, { round: { queue: given.map(([key]) => key), given: Object.fromEntries(given) } });
    set('scores', slug, { right: given.length, total: given.length });
  }
  for (let seed = 0; seed < EXAMS; seed++) {
    const keys = drawExam(bank, seed);
    const given = [...questions].filter(([key]) => keys.includes(key));
    const attempt = {
      ...startAttempt(keys, seed, nowMs + seed),
      answers: Object.fromEntries(given.map(([key, one]) => [key, rightAnswer(one, 'en')])),
    };
    record = withAttempt(record, submitWritten(attempt, questions, nowMs), nowMs);
  }
  return formatRecord(record);
}

/** Times the "Mark as read" button, which reads, changes and writes the record and redraws the progress marks. */
export async function measureRecord(origin: string) {
  const labs = await Promise.all(labIds.map((id) => loadExercise(id)));
  const solved = await Promise.all(labs.flatMap((lab) => (lab.start ? solve(lab, lab.start) : [])));
  const text = completedRecord(solved.map(({ run }) => run));
  const saves = await withBrowser(async (browser) => {
    const page = await browser.newPage(LAPTOP);
    await page.goto(`${origin}/about/`);
    await page.evaluate((stored) => localStorage.setItem('quorate.record /', stored), text);
    await page.goto(`${origin}/availability/formula/`);
    return page.getByRole('button', { name: 'Als ungelesen markieren' }).evaluate((button: HTMLElement) =>
      Array.from({ length: 100 }, () => {
        const startMs = performance.now();
        button.click();
        return performance.now() - startMs;
      }),
    );
  });
  const encodes = solved.map(({ encodeMs }) => encodeMs);
  return {
    recordBytes: Buffer.byteLength(text),
    saveMedianMs: quantile(saves, 0.5),
    saveP95Ms: quantile(saves, 0.95),
    encodeLabRunMedianMs: quantile(encodes, 0.5),
    encodeLabRunMaxMs: quantile(encodes, 1),
  };
}
