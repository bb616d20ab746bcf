/** A mistake in a data file that authors edit is reported with its place. */
import fs, { globSync, readFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { basename } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readOldAnchors } from '#site/course/old-anchors.ts';
import { parseGlossary } from '#site/glossary/entry.ts';
import { questionOf, runContext } from '#site/how-to/files.ts';
import { factCards } from '#site/quizzes/fact-cards.ts';
import { readSearchFile, termsFor } from '#site/search/search-file.ts';
import { readTimetable } from '#site/workshop/timetable.ts';

const read = (path: string): string => readFileSync(path, 'utf8');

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
