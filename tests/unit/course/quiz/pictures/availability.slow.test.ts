/** The simulator has no failure rates, so the answers are checked by counting the states of all devices. */
import { expect, it } from 'vitest';
import { availability } from '#course/quiz/pictures/families/availability.ts';
import { answerOf, NONE } from '#course/quiz/pictures/family.ts';
import { askedCases } from './asked-cases.ts';

const YEAR_MIN = 365 * 24 * 60;

function upShare({ percent, years, outages, minutes }) {
  if (percent) return percent / 100;
  return years
    ? (years * YEAR_MIN) / (years * YEAR_MIN + minutes)
    : (YEAR_MIN - outages * minutes) / YEAR_MIN;
}

/** Adds up the probabilities of all combinations of working devices in which every part has one. */
function chainAvailability(rows, added) {
  const devices = rows.flatMap((row) => [
    row,
    ...(row.doubled ? [row] : []),
    ...(row === added ? [row] : []),
  ]);
  let total = 0;
  for (let mask = 0; mask < 2 ** devices.length; mask++) {
    const works = (at) => (mask >> at) & 1;
    if (rows.every((row) => devices.some((device, at) => device === row && works(at))))
      total += devices.reduce((share, row, at) => share * (works(at) ? upShare(row) : 1 - upShare(row)), 1);
  }
  return total;
}

function rightRows({ form, rows, percent }) {
  if (form === 'promise') return rows.filter((row) => upShare(row) * 100 >= percent);
  const scores = rows.map((row) => (form === 'chain' ? chainAvailability(rows, row) : upShare(row)));
  return rows.filter((_, at) => scores[at] === Math.max(...scores));
}

it('marks the row that independent arithmetic finds', () => {
  for (const facts of askedCases('availability', availability)) {
    const ids = rightRows(facts).map((row) => `row-${facts.rows.indexOf(row) + 1}`);
    expect(answerOf(availability.ask(facts, 'en')), JSON.stringify(facts)).toBe(ids.join(' ') || NONE);
  }
});

it('refuses a case that is too close for mental arithmetic, or has two answers', () => {
  const accepts = (form, ...rows) =>
    availability.schema.safeParse({ ...form, rows: rows.map(([outages, minutes]) => ({ outages, minutes })) })
      .success;
  const promise = { form: 'promise', percent: 99.9 };
  expect(accepts({ form: 'records' }, [1, 60], [6, 15], [2, 120])).toBe(true);
  expect(accepts({ form: 'records' }, [1, 60], [4, 20], [2, 120])).toBe(false);
  expect(accepts(promise, [1, 360], [6, 120], [2, 720])).toBe(true);
  expect(accepts(promise, [1, 480], [6, 120], [2, 720])).toBe(false);
  expect(accepts(promise, [1, 360], [6, 10], [2, 720])).toBe(false);
});
