/** What holds for the cases of every family of picture questions. */
import { describe, expect, it } from 'vitest';
import { caseKey, casesOf, factsOfKey } from '#course/quiz/pictures/entry.ts';
import { answerOf, CASE_LEVELS, NONE } from '#course/quiz/pictures/family.ts';
import { CASE_SOURCES } from '#course/quiz/pictures/sources.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { familyCases, pictureEntries } from '#site/quizzes/pictures.ts';
import { bankCases } from './cases.ts';

const LONGEST = { question: 130, action: 28, result: 60, cause: 190, why: 170, twin: 60 };
const sum = (values) => values.reduce((total, value) => total + value, 0);
const targetsOf = ({ options }) => options.filter(({ id }) => id !== NONE);

/** A blind player picks one option, or any set of targets that can be entered. */
function chanceOf(asked) {
  if (!asked.isMultiple) return 1 / asked.options.length;
  const sets = 2 ** targetsOf(asked).length;
  return 1 / (asked.options.some(({ id }) => id === NONE) ? sets : sets - 1);
}

/** The share of cases that a player gets right who knows the commonest answer for each value of `cue`. */
function bestShare(cases, cue) {
  const commonest = (group) =>
    Math.max(
      ...[...Map.groupBy(group, ({ asked }) => answerOf(asked)).values()].map((same) =>
        sum(same.map(({ weight }) => weight)),
      ),
    );
  return sum([...Map.groupBy(cases, cue).values()].map(commonest));
}

function guessShares(cases) {
  const shareOf = (guess) =>
    sum(
      cases
        .filter(({ asked }) => guess(targetsOf(asked))?.id === answerOf(asked))
        .map(({ weight }) => weight),
    );
  return {
    'the commonest answer': bestShare(cases, () => 0),
    'none of them': shareOf(() => ({ id: NONE })),
    'the first target': shareOf((targets) => targets[0]),
    'the middle target': shareOf((targets) => targets[Math.floor(targets.length / 2)]),
    'the lower middle target': shareOf((targets) => targets[Math.floor((targets.length - 1) / 2)]),
    'the last target': shareOf((targets) => targets.at(-1)),
    'the longest target': shareOf((targets) => targets.toSorted((a, b) => b.text.length - a.text.length)[0]),
    'the number of broken parts': bestShare(cases, ({ broken }) => broken),
  };
}

describe.each(Object.entries(CASE_SOURCES))('%s', (id, source) => {
  const { family } = source;
  const withTwins = () => bankCases(id).flatMap(({ facts }) => [facts, family.twin(facts, 'en').facts]);

  it('has 200 cases, and 20 of each level for each question that asks the level', () => {
    expect(new Set(bankCases(id).map(({ facts }) => JSON.stringify(facts))).size).toBeGreaterThanOrEqual(200);
    const entries = pictureEntries('en').filter((entry) => entry.family === id);
    expect(new Set(entries.flatMap(({ levels }) => levels))).toEqual(new Set(CASE_LEVELS));
    for (const entry of entries)
      for (const level of entry.levels)
        expect(
          casesOf(entry, familyCases(id), level).length,
          `${entry.id}, level ${level}`,
        ).toBeGreaterThanOrEqual(entry.only.command ? 10 : 20);
  });

  it('holds the facts of each case and twin in its key', () => {
    for (const facts of withTwins())
      expect(factsOfKey(caseKey({ id: 'M1-P1', family: id }, facts), family)).toEqual(facts);
  });

  it('refers to no entry that the bank lacks', () => {
    const named = new Set(withTwins().flatMap((facts) => family.ask(facts, 'en').explainedWith ?? []));
    expect(pictureEntries('en').map((entry) => entry.id)).toEqual(expect.arrayContaining([...named]));
  });

  it.each(LANGUAGES)('has one answer, and short texts that explain every option (%s)', (lang) => {
    for (const facts of withTwins()) {
      const asked = family.ask(facts, lang);
      const right = asked.options.filter((option) => option.right).map((option) => option.id);
      const name = JSON.stringify(facts);
      expect(answerOf(asked), name).toBe(answerOf(family.ask(facts, 'en')));
      expect(asked.isMultiple && !right.includes(NONE) ? Math.min(right.length, 1) : right.length, name).toBe(
        1,
      );
      expect(new Set(asked.options.map(({ text }) => text)).size, name).toBe(asked.options.length);
      const texts = [
        ...['question', 'action', 'result', 'cause'].map((field) => [field, asked[field]]),
        ...asked.options.map(({ why }) => ['why', why]),
        ['twin', family.twin(facts, lang)?.label ?? 'none'],
      ];
      expect(texts.filter(([field, text]) => text === '' || text.length > LONGEST[field])).toEqual([]);
      expect([...texts.flat(), asked.description].join(' ')).not.toMatch(/[{}]|undefined|NaN|Infinity/);
    }
  });

  it('cannot be guessed: no rule of thumb beats chance by ten points', () => {
    // Each level is asked equally often, however many cases it has.
    const cases = bankCases(id).map(({ level, facts }) => ({
      asked: family.ask(facts, 'en'),
      broken: source.brokenParts(facts),
      weight: 1 / CASE_LEVELS.length / familyCases(id)[level].length,
    }));
    const chance = sum(cases.map(({ asked, weight }) => weight * chanceOf(asked)));
    expect(
      Object.entries(guessShares(cases)).filter(([, share]) => share >= chance + 0.1),
      `chance is ${chance}`,
    ).toEqual([]);
  });
});

it('has 2,000 cases that differ in more than names', () => {
  const counts = Object.entries(CASE_SOURCES).map(
    ([id, source]) => new Set(bankCases(id).map(({ facts }) => source.shape(facts))).size,
  );
  expect(sum(counts)).toBeGreaterThanOrEqual(2000);
});
