/** Plays rounds of practice on the real bank, as the page does. */
import { BLOCKS } from '#course/exam/blueprint.ts';
import { isCardId } from '#course/practice/catalog.ts';
import { planRound, roundOf } from '#course/practice/plan.ts';
import { isFinished, readRound, withRound } from '#course/practice/practice-round.ts';
import { withNextItem, withPracticeAnswer, withRating } from '#course/practice/steps.ts';
import { EMPTY_PROGRESS, withEntry } from '#course/progress/saved-progress.ts';
import { byKey } from '#course/quiz/local-bank.ts';
import { rightAnswer } from '#course/quiz/right-answer.ts';
import { localBank, retiredBank } from '#site/quizzes/bank.ts';
import { builtPictureQuestion, familyCases } from '#site/quizzes/pictures.ts';
import { practiceCatalog } from '#site/quizzes/practice.ts';
import { noon } from './small-course.ts';

export const CATALOG = practiceCatalog('en');
const TEXTS = byKey([...retiredBank('en'), ...localBank('en')]);

export const withEntries = (record, section, entries) =>
  Object.entries(entries).reduce((next, [id, value]) => withEntry(next, section, id, value, 1), record);

export const afterReading = (lessons = CATALOG.lessons.map(({ id }) => id)) =>
  withEntries(EMPTY_PROGRESS, 'lessons', Object.fromEntries(lessons.map((id) => [id, true])));

export const questionOf = (key) => TEXTS.get(key) ?? builtPictureQuestion(key, 'en');

export const right = (question) => rightAnswer(question, 'en');

export function wrong(question) {
  const answer = right(question);
  if (answer.kind === 'number') return { ...answer, typed: '-987654' };
  if (answer.kind === 'order') return { ...answer, order: answer.order.toReversed() };
  if (answer.kind === 'match') return { ...answer, rights: answer.rights.map(() => 0) };
  const other = question.options.findIndex((option) => !option.right);
  return { ...answer, chosen: [Math.max(0, other)] };
}

export const planOf = (record, nowMs = noon(), seed = 1, blockId = undefined) =>
  planRound({ record, catalog: CATALOG, nowMs, seed, block: BLOCKS.find(({ id }) => id === blockId) });

export async function begin(plan) {
  const { record, nowMs } = plan.request;
  return withRound(record, await roundOf(plan, async (family) => familyCases(family)), nowMs);
}

/** Answers the rest of the stored round, one item every 30 seconds. */
export function finish(start, nowMs, answerTo = right, grade = 3) {
  let record = start;
  for (let atMs = nowMs; !isFinished(readRound(record)); atMs += 30_000) {
    const { round } = readRound(record);
    const key = round.queue[round.at];
    if (isCardId(key)) record = withRating(record, key, grade, atMs);
    else {
      const question = questionOf(key);
      record = withNextItem(withPracticeAnswer(record, question, answerTo(question), atMs), key, atMs);
    }
    if (atMs > nowMs + 3_600_000) throw new Error(`The round does not get past ${key}.`);
  }
  return record;
}

export const play = async (plan, answerTo = right, grade = 3) =>
  finish(await begin(plan), plan.request.nowMs, answerTo, grade);
