/** An author who keeps a data file of an earlier release can still build, and a mistake in one is reported with its place. */
import fs, { globSync, readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { readCourse } from '../../../src/site/course/course-map.ts';
import { readOldAnchors } from '../../../src/site/course/old-anchors.ts';
import { parseGlossary } from '../../../src/site/glossary/entry.ts';
import { questionOf, runContext } from '../../../src/site/how-to/files.ts';
import { factCards } from '../../../src/site/quizzes/fact-cards.ts';
import { createSearch } from '../../../src/site/search/engine.ts';
import { readSearchFile, termsFor } from '../../../src/site/search/search-file.ts';
import { workshopSlots } from '../../../src/site/workshop/plan.ts';
import { readTimetable } from '../../../src/site/workshop/timetable.ts';

const read = (path: string): string => readFileSync(path, 'utf8');
const sample = (name: string): string => read(`tests/released/content/${name}.txt`);

/** Until the test ends, the project's file has this text. */
function replaceFile(path: string, text: string): void {
  const original = fs.readFileSync;
  const spy = vi
    .spyOn(fs, 'readFileSync')
    .mockImplementation((file, options) =>
      String(file).replaceAll('\\', '/') === path ? text : original(file, options),
    );
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
}

describe('a data file in its oldest released form', () => {
  test.each([
    ['17908dc5-course', 'content/course.yaml', (old) => [readCourse(), old.modules]],
    ['17908dc5-workshop', 'content/workshop.yaml', async (old) => [await workshopSlots('en'), old.slots]],
    ['ec527f1e-cards', 'content/cards.yaml', (old) => [factCards('en'), old]],
    ['da7125f1-glossary', 'content/glossary.yaml', (old, text) => [parseGlossary(text), old]],
    ['a874982b-matrix', 'labs/how-to/matrix.yaml', (old) => [runContext().matrix, old]],
    [
      'c0900f1a-old-anchors',
      'content/old-anchors.yaml',
      (old) => [readOldAnchors(), old].map((pages) => Object.keys(pages)),
    ],
    [
      'c0900f1a-questions',
      'labs/how-to/questions.yaml',
      (old) => [Object.keys(old).map(questionOf), Object.keys(old)],
    ],
  ])('%s keeps every entry', async (name, path, open) => {
    const text = sample(name);
    replaceFile(path, text);
    const [entries, written] = await open(parse(text), text);
    expect(entries).toHaveLength(written.length);
  });

  test('the cards of 0.2.0 still get their failover times', () => {
    replaceFile('content/cards.yaml', sample('ec527f1e-cards'));
    expect(factCards('en').map(({ meaning }) => meaning)).toContainEqual(
      expect.stringMatching(/^About 140\ss, or 190\ss if the HA master failed/),
    );
  });
});

describe('content/search.yaml', () => {
  const FILE = 'content/search.yaml';
  const MESSAGES = read('content/docs/en/how-to/error-messages.mdx').matchAll(/<Message id="([^"]+)"/g);
  const PAGES = [
    ...globSync('**/*.mdx', { cwd: 'content/docs/en' }).map((file) =>
      file.replaceAll('\\', '/').replace(/(\/index)?\.mdx$/, '/'),
    ),
    ...[...MESSAGES].map(([, id]) => `how-to/error-messages/#${id}`),
    ...parseGlossary(read('content/glossary.yaml')).map(({ id }) => `glossary/#${id}`),
    ...globSync('labs/drills/*').map((folder) => `drills/#${basename(folder)}`),
  ].map((path) => ({ path }));

  test.each(globSync('tests/released/content/*-search.txt'))('%s gives a working search', (path) => {
    replaceFile(FILE, read(path));
    const { pages: listed, ignored, kept: _, ...lists } = readSearchFile();
    const terms = termsFor(listed, PAGES, 'en');
    const pages = PAGES.map((page) => ({
      ...page,
      kind: 'page' as const,
      title: page.path,
      description: '',
      terms: terms(page),
      sections: [],
    }));
    const search = createSearch({ lang: 'en', pages, stopWords: ignored, ...lists });
    expect(search(listed['clustering/live-migration/'].en[0])[0].page.path).toBe(
      'clustering/live-migration/',
    );
    expect(search('Mar 04 11:02:13 north xyzzy[812]: plugh')).toMatchObject([{ isUnknownMessage: true }]);
  });

  test('gives the terms of a merged lesson to its successor, and names a page that never existed', () => {
    const listed = {
      'raid/rebuild/': { de: [], en: ['rebuild time'] },
      'raid/write-hole/': { de: [], en: ['torn write'] },
    };
    expect(termsFor(listed, PAGES, 'en')({ path: 'raid/write-hole/' })).toEqual([
      'rebuild time',
      'torn write',
    ]);
    expect(() => termsFor({ 'raid/hole/': listed['raid/rebuild/'] }, PAGES, 'en')).toThrow(
      `${FILE}: there is no searchable page 'raid/hole/'.`,
    );
  });

  test.each([
    ['a byte order mark', (text: string) => `\ufeff${text}`],
    ['CRLF', (text: string) => text.replaceAll('\n', '\r\n')],
    ['CR', (text: string) => text.replaceAll('\n', '\r')],
    ['lists as literal blocks', (text: string) => text.replaceAll('>-', '|')],
  ])('is the same with %s', (_, change) => {
    const expected = readSearchFile();
    replaceFile(FILE, change(read(FILE)));
    expect(readSearchFile()).toEqual(expected);
  });
});

test.each([
  ['content/search.yaml', 'kept:', 'keep:', /"keep".*\bkept\b/s, readSearchFile],
  ['content/search.yaml', '  trouble:', '  troubles:', /messageSigns\.trouble\b/, readSearchFile],
  ['content/search.yaml', 'kept:', 'kept: a:', /at line \d+/, readSearchFile],
  ['content/workshop.yaml', "start: '", "start: 'at ", /at start/, readTimetable],
  ['content/cards.yaml', 'front:', 'face:', /\[0\]\.front/, () => factCards('en')],
  ['content/old-anchors.yaml', '  de:', '  de: a:', /at line \d+/, readOldAnchors],
  ['labs/how-to/questions.yaml', '  options:', '  answers:', /at \S+\.options/, () => questionOf('type')],
  ['labs/how-to/matrix.yaml', '- id:', '- id: a:', /^\S+\.yaml:\d+:/, runContext],
])('%s names itself and the place if %s becomes %s', (path, right, wrong, place, open) => {
  replaceFile(path, read(path).replace(right, wrong));
  expect(open).toThrow(new RegExp(`^${path}:`));
  expect(open).toThrow(place);
});
