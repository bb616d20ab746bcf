/**
 * The manual's examples follow the rules for the project's content and code, so that a reader can paste them.
 * The tests of the other rules read the examples themselves, through `filesAndExamples` or `EXAMPLE_PAGES`.
 */
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { lessonComponents } from '#site/build/lesson-imports.ts';
import { withoutSlides } from '#site/build/strip-slides.ts';
import { withRightImports } from '#tools/check/imports.ts';
import { findOwnStyles } from '#tools/check/styles.ts';
import { dataTextsIn } from '#tools/content/data-texts.ts';
import {
  allTextOnPage,
  elementsOf,
  parsePage,
  proseOf,
  stringsIn,
  wordCount,
} from '#tools/content/lesson-page.ts';
import { lengthProblems } from '#tools/content/lesson-words.ts';
import { isOnTime, rehearsedLesson } from '#tools/content/rehearsal.ts';
import { hardCodedNumbers } from '#tools/content/typed-numbers.ts';
import { fillerIn, markdownTypographyErrors, typographyErrors } from '#tools/content/typography.ts';
import { exampleFiles } from '../support/doc-examples.ts';
import { inFiles, inPage } from './dangerous-commands/places.ts';
import { nameOf, unlisted } from './dangerous-commands/played.ts';
import { EXAMPLE_PAGES, examplePage } from './example-pages.ts';

describe.each(EXAMPLE_PAGES)('the page $slug in $lang', (page) => {
  it('follows the typography, and has no filler and no typed result', () => {
    const words = allTextOnPage(page);
    expect([...typographyErrors(page.lang, words), ...fillerIn(words), ...hardCodedNumbers(page)]).toEqual(
      [],
    );
  });

  it('uses only components that exist', () => {
    const used = new Set(
      elementsOf(parsePage(page.lang, page.slug, withoutSlides(page.source)).tree).map(({ name }) => name),
    );
    expect([...used.difference(lessonComponents())]).toEqual([]);
  });
});

// A guide's page needs its lab, so course/how-to/manual-example.slow.test.ts looks for its dangerous commands.
describe.each(EXAMPLE_PAGES.filter(({ frontMatter }) => !frontMatter.guide))(
  'the lesson in $lang',
  (page) => {
    const { slug } = page;

    it('has no dangerous command or instruction that must be listed', () => {
      expect(unlisted(inPage(page, examplePage('en', slug))).map(nameOf)).toEqual([]);
    });

    it('has one slide, whose notes fit its time', () => {
      expect(rehearsedLesson(page).map(isOnTime)).toEqual([true]);
    });

    it('is about as long as in the other language', () => {
      const [de, en] = ['de', 'en'].map((lang) => wordCount(proseOf(examplePage(lang, slug))));
      expect(lengthProblems({ id: page.frontMatter.id, slug, words: { de, en } })).toEqual([]);
    });
  },
);

it.each(exampleFiles('content/**/*.{json,yaml}'))('$path follows the typography', ({ path, text }) => {
  expect(dataTextsIn(path, text).flatMap(({ lang, words }) => typographyErrors(lang, words))).toEqual([]);
});

it.each(exampleFiles('labs/**/{de,en}.yaml'))('$path follows the typography', ({ path, text }) => {
  const lang = basename(path, '.yaml');
  expect(stringsIn(parse(text)).flatMap((one) => markdownTypographyErrors(lang, one))).toEqual([]);
});

it.each(exampleFiles('src/**/*.{ts,tsx,css}'))(
  '$path spells its imports right, and uses the shared styles',
  ({ path, text }) => {
    expect(withRightImports(text, path)).toBe(text);
    expect(findOwnStyles(path, text)).toEqual([]);
  },
);

it('no text, question, exercise or code has a dangerous command or instruction that must be listed', () => {
  const withScript = (one) => ({ ...one, script: exampleFiles(`${one.place}/exercise.yaml`)[0]?.text });
  expect(unlisted(inFiles(exampleFiles).map(withScript)).map(nameOf)).toEqual([]);
});
