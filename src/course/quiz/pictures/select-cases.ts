/** Samples the questions (cases) of one generator (family) at build time, so that they vary and guessing does not pay. */
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { FALLBACK_LANGUAGE } from '#i18n/language.ts';
import { shuffledIndexes } from '../shuffle.ts';
import { type AskedCase, answerOf, type CaseLevel, type CaseSource, NONE, type Random } from './family.ts';

const CASES_PER_LEVEL = 80;
/** A search pass ends after this many consecutive samples were rejected. */
const MAX_REJECTIONS = 1500;
/** By how much a guessing strategy's success rate may exceed chance. */
const LEAD_MAX = 0.05;

function randomOf(seed: number): Random {
  const generator = xoroshiro128plus(seed);
  const int = (min: number, max: number): number => uniformInt(generator, min, max);
  return {
    int,
    pick: (items) => items[int(0, items.length - 1)] ?? items[0],
    shuffle: (items) =>
      shuffledIndexes(items.length, int(0, 2 ** 30)).flatMap((at) => items.slice(at, at + 1)),
  };
}

/** The probability that a blind answer is right. */
function chanceOf({ options, isMultiple }: AskedCase): number {
  if (!isMultiple) return 1 / options.length;
  const targets = options.filter(({ id }) => id !== NONE).length;
  return 1 / (2 ** targets - Number(targets === options.length));
}

/** The guessing strategies that would succeed here: "always this answer", or "always the first option" and the like. */
function rightGuesses(asked: AskedCase): readonly string[] {
  const answer = answerOf(asked);
  const targets = asked.options.filter(({ id }) => id !== NONE);
  const places = {
    first: targets[0],
    middle: targets[Math.floor(targets.length / 2)],
    last: targets.at(-1),
    longest: targets.toSorted((a, b) => b.text.length - a.text.length)[0],
  };
  return [answer, ...Object.entries(places).flatMap(([place, one]) => (one?.id === answer ? place : []))];
}

/** Returns a function that counts a case and returns true, unless the case would put a guess too far ahead. */
function guessCounter(): (asked: AskedCase, brokenParts: number) => boolean {
  const hits = new Map<string, number>();
  const allowedHits = new Map<string, number>();
  return (asked, brokenParts) => {
    // A guess may be the same in all cases, or depend on the number of broken parts.
    const groups = ['all', `${brokenParts} broken`];
    const guesses = groups.flatMap((group) =>
      rightGuesses(asked).map((guess) => [group, `${group}: ${guess}`] as const),
    );
    if (guesses.some(([group, guess]) => (hits.get(guess) ?? 0) > (allowedHits.get(group) ?? 0)))
      return false;
    for (const [, guess] of guesses) hits.set(guess, (hits.get(guess) ?? 0) + 1);
    for (const group of groups)
      allowedHits.set(group, (allowedHits.get(group) ?? 0) + chanceOf(asked) + LEAD_MAX);
    return true;
  };
}

/** Selects one level's cases deterministically, new structures (`shape`) first. Each needs a follow-up question (`twin`). */
export function selectCases<Facts>(source: CaseSource<Facts>, level: CaseLevel): readonly Facts[] {
  const { family } = source;
  const random = randomOf(level);
  const isBalanced = guessCounter();
  const cases = new Map<string, Facts>();
  const shapes = new Set<string>();
  const keep = (facts: Facts, mayRepeatShape: boolean): boolean => {
    const [text, shape] = [JSON.stringify(facts), source.shape(facts)];
    if (cases.has(text) || (shapes.has(shape) && !mayRepeatShape)) return false;
    const asked = family.ask(facts, FALLBACK_LANGUAGE);
    const twin = family.twin(facts, FALLBACK_LANGUAGE);
    if (!twin || answerOf(family.ask(twin.facts, FALLBACK_LANGUAGE)) === answerOf(asked)) return false;
    if (!isBalanced(asked, source.brokenParts(facts))) return false;
    cases.set(text, facts);
    shapes.add(shape);
    return true;
  };
  for (const mayRepeatShape of [false, true]) {
    for (let failures = 0; cases.size < CASES_PER_LEVEL && failures < MAX_REJECTIONS;) {
      const facts = source.draw(level, random);
      failures = facts !== undefined && keep(facts, mayRepeatShape) ? 0 : failures + 1;
    }
  }
  return [...cases.values()];
}
