/** Guessing rarely skips a module in the placement test. */
import { describe, expect, it } from 'vitest';
import { DONT_KNOW } from '#course/advice/placement.ts';
import { shownOrder, shuffledIndexes } from '#course/quiz/shuffle.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { localBank } from '#site/quizzes/bank.ts';
import { testSeeds } from '../../../seed.ts';
import { moduleOf, takePlacement } from './learners.ts';

const choose = (option: number) => ({ kind: 'choice', chosen: [option] });

describe('blind guessing', () => {
  const banks = Object.fromEntries(
    LANGUAGES.map((lang) => [
      lang,
      new Map(localBank(lang).flatMap(({ variants }) => variants.map((one) => [one.id, one]))),
    ]),
  );
  const byLength = (lang, { id }) => {
    const { options = [] } = banks[lang].get(id);
    return options.map((_, at) => at).toSorted((a, b) => options[a].text.length - options[b].text.length);
  };
  const atRandom = ({ id }, seed) => shuffledIndexes(4, textSeed(`guess ${id} ${seed}`))[0];
  const rateOf = (answer) =>
    testSeeds(1000).filter(
      (seed) => takePlacement((question) => answer(question, seed), seed).skipped.length > 0,
    ).length / 1000;

  it.each([
    ['at random', atRandom],
    ['the first option', (question, seed) => (question.options ? shownOrder(question, seed)[0] : 0)],
    ...LANGUAGES.flatMap((lang) => [
      [`the longest option (${lang})`, (question) => byLength(lang, question).at(-1)],
      [`the shortest option (${lang})`, (question) => byLength(lang, question)[0]],
    ]),
  ])('%s skips anything in at most 1 of 100 tests', (_, pick) => {
    expect(rateOf((question, seed) => choose(pick(question, seed)))).toBeLessThanOrEqual(0.01);
  });

  it.each(['M7', 'M3'])('in %s alone skips it in at most 3 of 100 tests', (module) => {
    const answer = (question, seed) =>
      moduleOf(question.lesson) === module ? choose(atRandom(question, seed)) : DONT_KNOW;
    expect(rateOf(answer)).toBeLessThanOrEqual(0.03);
  });
});
