/** Doing more never shows less: reads every count, percentage and tick from the real pages while a random learner works. */
import { expect, type Page } from '@playwright/test';
import * as fc from 'fast-check';
import { formatProgress } from '#course/progress/format.ts';
import { EMPTY_PROGRESS, readEntry, type SavedProgress, withEntry } from '#course/progress/saved-progress.ts';
import { LESSONS } from '#site/course/course-map.ts';
import { TEST_SEED } from '../seed.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';

const PAGES = ['', 'course/', 'progress/', 'exam/final/', 'labs/', 'drills/'];
const HOUR_MS = 3_600_000;
/** Each of these is read by itself, and the rest of the page as one. */
const PLACES = '[data-core], [data-total], [data-stop], [data-list=quizzes] li, .exam-coverage, main li[id]';
/** Not progress: the exam's rules, the result of one attempt, a lesson's summary and the title of the next step. */
const IGNORED =
  'script, style, noscript, [hidden], .exam-parts, .exam-page:has(.exam-headline) > :not(.exam-coverage), .recap, .button';

/** Stores the record as another tab would, and returns the text of each place and the ticked links. */
function show(page: Page, record: SavedProgress) {
  return page.evaluate(
    async ([text, places, ignored]) => {
      const key = 'quorate.record /';
      localStorage.setItem(key, text);
      dispatchEvent(new StorageEvent('storage', { key }));
      await new Promise((resolve) => setTimeout(resolve));
      const texts: Record<string, string> = {};
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      while (walker.nextNode()) {
        const parent = walker.currentNode.parentElement;
        if (parent.closest(ignored)) continue;
        const place = parent.closest(places);
        const { localName, className } = place?.closest('header, nav, main') ?? document.body;
        const link = `${localName}.${className}`;
        const name = `${link} ${place?.id}${place?.dataset.total ?? place?.dataset.stop ?? place?.dataset.step ?? place?.className}`;
        texts[name] = `${texts[name] ?? ''} ${walker.currentNode.textContent}`;
      }
      const ticks = document.querySelectorAll(
        'a:has(.read-mark:not([hidden])), [data-status]:not([data-status=new], [data-status=skipped], [data-status=started])',
      );
      return {
        texts,
        ticks: [...ticks].map((tick) => tick.dataset.labId ?? (tick.querySelector('a') ?? tick).href),
        recap: document.querySelector('.recap')?.textContent ?? '',
      };
    },
    [formatProgress(record), PLACES, IGNORED],
  );
}

/** The numbers in a text, each named by its place, the word before it and its total. A changed total is thus a loss. */
function numbersIn(place: string, text: string): [string, number][] {
  const plain = text.replace(/\s+/g, ' ');
  const found = plain.matchAll(/([A-Za-z]+:? )?(\d+) ?(of \d+|\/\d+|%|without help|named correctly|solved)/g);
  return [
    [`${place} ticks`, plain.split('✓').length - 1],
    ...[...found].map(([, word = '', value, unit]): [string, number] => [
      `${place} ${/^(without|named|solved|%)/.test(unit) ? '' : word}${unit}`,
      Number(value),
    ]),
  ];
}

async function progressOn(page: Page, record: SavedProgress): Promise<Map<string, number>> {
  const { texts, ticks, recap } = await show(page, record);
  const unopened = LESSONS.filter(
    ({ id }) => readEntry(record, 'lessons', id) && !readEntry(record, 'visits', id),
  );
  expect(
    unopened.filter(({ title }) => recap.includes(`read “${title.en}”`)),
    'unopened lessons called read',
  ).toEqual([]);
  return new Map([
    ...Object.entries(texts).flatMap(([place, text]) => numbersIn(place, text)),
    ...ticks.map((tick): [string, number] => [`tick on ${tick}`, 1]),
  ]);
}

test('no count, percentage or tick on any page falls, in whatever order the learner works', async ({
  browser,
}) => {
  const { randomWork } = await import('./support/random-learner.ts');
  // Each page has its own storage, so that it changes only when the test says so.
  const pages = await Promise.all(
    PAGES.map(async (path) => {
      const page = await browser.newPage();
      await openFully(page, `/en/${path}`);
      return page;
    }),
  );
  const risen = new Set<Page>();
  let nowMs = Date.now();
  const property = fc.property(randomWork, async (works) => {
    // Clearing drops the previous run's work. The bet is no progress, but makes this a returning learner.
    let record = withEntry({ ...EMPTY_PROGRESS, clearedAt: ++nowMs }, 'bet', 'bet', 'v1', nowMs);
    let before = await Promise.all(pages.map((page) => progressOn(page, record)));
    for (const work of works) {
      nowMs += HOUR_MS;
      record = work.change(record, nowMs);
      const after = await Promise.all(pages.map((page) => progressOn(page, record)));
      const fallen = pages.flatMap((page, at) => {
        if (
          [...after[at]].some(
            ([name, value]) => !name.startsWith('nav.sidebar') && value > (before[at].get(name) ?? 0),
          )
        )
          risen.add(page);
        // Once the written part is passed, the exam's page shows that result instead of its coverage.
        return [...before[at]]
          .filter(([name]) => after[at].has(name) || !name.includes('exam-coverage'))
          .filter(([name, value]) => (after[at].get(name) ?? 0) < value)
          .map(([name, value]) => `/${PAGES[at]} ${name}: ${value} → ${after[at].get(name) ?? 'gone'}`);
      });
      expect(fallen, `after ${work}`).toEqual([]);
      before = after;
    }
  });
  await fc.assert(property, {
    seed: TEST_SEED,
    numRuns: Number(process.env.TEST_RUNS ?? 8),
    endOnFailure: true,
    includeErrorInReport: true,
  });
  expect(risen.size, 'pages on which progress was seen').toBe(PAGES.length);
  await Promise.all(pages.map((page) => page.close()));
});
