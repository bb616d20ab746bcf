/** Simulated learners practise on the real bank for 30 days. `PRACTICE_FIGURES=1` prints what was measured. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { expect, it } from 'vitest';
import { isCardId } from '#course/practice/catalog.ts';
import { readRound } from '#course/practice/practice-round.ts';
import { readinessOf } from '#course/practice/readiness.ts';
import { shuffledIndexes } from '#course/quiz/shuffle.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { testSeeds } from '../../../seed.ts';
import { afterReading, planOf, play, right, wrong } from './learner.ts';
import { noon } from './small-course.ts';

const DAYS = Array.from({ length: 30 }, (_, day) => day);
const WEAK_FAMILIES = ['quorum', 'pool'];

const report = (name, figures) => process.env.PRACTICE_FIGURES && console.log(name, JSON.stringify(figures));

const knowing = (percentOf) => (question, int) =>
  int(1, 100) <= percentOf(question) ? right(question) : wrong(question);

/** Picks one option at random. Even with several right ones, that is no worse than a random subset. */
function guessing(question, int) {
  const answer = right(question);
  if (answer.kind === 'number') return wrong(question);
  if (answer.kind === 'choice') return { ...answer, chosen: [int(0, question.options.length - 1)] };
  const order = shuffledIndexes((answer.order ?? answer.rights).length, int(0, 2 ** 30));
  return answer.kind === 'order' ? { ...answer, order } : { ...answer, rights: order };
}

/** Checks the shape of every round on the way. All learners claim to know each card instantly. */
async function practise(learner, seed, days = DAYS, block = undefined) {
  const generator = xoroshiro128plus(textSeed(`learner ${seed}`));
  const int = (min, max) => uniformInt(generator, min, max);
  let record = afterReading();
  const rounds = [];
  for (const [at, day] of days.entries()) {
    const nowMs = noon(day) + at * 60_000 * Number(block !== undefined) * 7;
    const plan = planOf(record, nowMs, int(1, 2 ** 30), block);
    record = await play(plan, (question) => learner(question, int), 4);
    const { asked, round } = readRound(record);
    expect([asked.length, round.size]).toEqual([8, 8]);
    for (const [place, { key, lesson, draw }] of plan.items.slice(1).entries()) {
      if (!isCardId(key)) expect(lesson).not.toBe(plan.items[place].lesson);
      if (draw) expect(draw.entry.family).not.toBe(plan.items[place].draw?.entry.family);
    }
    const bytes = JSON.stringify(record.sections.practice).length;
    rounds.push({
      draws: plan.items.flatMap(({ draw }) => draw ?? []),
      ratings: readinessOf(record, nowMs + 4e5),
      bytes,
    });
  }
  return rounds;
}

const mean = (numbers) => numbers.reduce((sum, one) => sum + one, 0) / numbers.length;
const months = (count, ...rest) =>
  Promise.all(testSeeds(count).map((seed) => practise(rest[0], seed, ...rest.slice(1))));

it('a strong learner becomes ready, but not before the third day, and reaches harder cases', async () => {
  const all = await months(
    6,
    knowing(() => 95),
  );
  const ready = all.map((rounds) => rounds.at(-1).ratings.filter((one) => one === 'ready').length);
  const firstDays = all.map((rounds) => 1 + rounds.findIndex(({ ratings }) => ratings.includes('ready')));
  const levels = (from, to) =>
    mean(
      all.flatMap((rounds) => rounds.slice(from, to).flatMap(({ draws }) => draws.map(({ level }) => level))),
    );
  report('strong', { ready, firstDays, firstWeek: levels(0, 7), lastWeek: levels(23, 30) });
  expect(mean(ready)).toBeGreaterThanOrEqual(4.5);
  expect(Math.min(...firstDays)).toBeGreaterThanOrEqual(3);
  expect(levels(23, 30)).toBeGreaterThan(levels(0, 7) + 0.5);
});

it('a weak learner meets the weak topics more often and on an easier level, also after a month away', async () => {
  const learner = knowing(({ family }) => (WEAK_FAMILIES.includes(family) ? 30 : 80));
  const all = await months(
    6,
    learner,
    DAYS.map((day) => (day < 15 ? day : day + 31)),
  );
  const draws = all.flat().flatMap((round) => round.draws);
  const figuresOf = (isWeak) => {
    const own = draws.filter(({ entry }) => WEAK_FAMILIES.includes(entry.family) === isWeak);
    const families = new Set(own.map(({ entry }) => entry.family)).size;
    return { times: own.length / families / all.length, level: mean(own.map(({ level }) => level)) };
  };
  const [weak, other] = [figuresOf(true), figuresOf(false)];
  report('weak', { weak, other });
  expect(weak.times).toBeGreaterThan(1.5 * other.times);
  expect(weak.level).toBeLessThan(other.level);
});

it('a guesser never becomes ready', async () => {
  const ratings = (await months(Number(process.env.GUESSERS ?? 20), guessing))
    .flat()
    .flatMap((round) => round.ratings);
  const count = (rating) => ratings.filter((one) => one === rating).length;
  report('guesser', {
    all: ratings.length,
    fair: count('fair'),
    solid: count('solid'),
    ready: count('ready'),
  });
  expect(count('shaky')).toBeGreaterThan(ratings.length / 2);
  expect(count('ready')).toBe(0);
});

it('a guesser does not become ready by repeating one block', async () => {
  const [rounds] = await months(
    1,
    guessing,
    DAYS.flatMap((day) => [day, day, day]),
    'D',
  );
  expect(rounds.flatMap(({ ratings }) => ratings)).not.toContain('ready');
});

it('the section stops growing', async () => {
  const [rounds] = await months(
    1,
    knowing(() => 70),
    Array.from({ length: 300 }, (_, day) => day),
  );
  const bytes = rounds.map((round) => round.bytes);
  report('bytes', { month: bytes[29], most: Math.max(...bytes) });
  expect(Math.max(...bytes)).toBeLessThan(40_000);
  expect(mean(bytes.slice(270))).toBeLessThan(1.1 * mean(bytes.slice(200, 230)));
});
