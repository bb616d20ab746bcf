/**
 * Finds hard-coded numbers in a lesson's prose that look like results and should be computed instead. Quoted slides
 * (`<TalkSlide>`) are exempt.
 */
import { isCodeOrCommand, isComponent, type Page, textOf } from './lesson-page.ts';
import { allowedHardCodedNumbers } from './typed-numbers-table.ts';

/**
 * Matches a percentage with three or more decimals, such as `99,9696 %`, which must be computed. Targets made of
 * nines (99,999 %, 99,995 %) are exempt.
 */
const PRECISE_PERCENTAGE = /(?<![\d.,])\d{1,3}[.,]\d{3,}(?=\s?%)/gu;
const AVAILABILITY_TARGET = /^9+[.,]9+5?$/u;
/** Matches a result with its unit, such as `= 52,56 min` or `≈ 99,97 %`. */
const RESULT =
  /[=≈]\s?\d[\d.,]*\s?(?:%|ms|s|min|h|d|[kKMGT]i?B|Sekunden?|Minuten?|Stunden?|Tagen?|seconds?|minutes?|hours?|days?)(?![\p{L}\p{N}])/gu;

/** Returns every number on a page that looks like a computed result, as it is written there. */
export function suspiciousNumbers(page: Page): readonly string[] {
  const text = textOf(
    page.lang,
    page.tree,
    (node) =>
      isCodeOrCommand(node) ||
      ['Value', 'TalkSlide', 'Check', 'Num', 'Quantity'].some((name) => isComponent(node, name)),
  );
  const percentages = [...text.matchAll(PRECISE_PERCENTAGE)].map(([number]) => number);
  const results = [...text.matchAll(RESULT)].map(([number]) => number);
  return [...percentages.filter((number) => !AVAILABILITY_TARGET.test(number)), ...results];
}

/** The suspicious numbers that no entry of the allow list explains. */
export function hardCodedNumbers(page: Page): readonly string[] {
  const allowed = allowedHardCodedNumbers
    .filter(({ slug }) => slug === page.slug)
    .map(({ number }) => number);
  return suspiciousNumbers(page).filter((number) => !allowed.includes(number));
}
