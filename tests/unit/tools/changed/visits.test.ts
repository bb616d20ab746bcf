import { expect, it } from 'vitest';
import {
  formatVisits,
  overlap,
  pageAt,
  parseVisits,
  withSeen,
} from '../../../../tools/test/changed/visits.ts';

it.each([
  ['http://localhost:4329/en/tour/?a=1#game', '/tour/'],
  ['http://localhost:4329/en/', '/'],
  ['http://localhost:4329/energy/index.html', '/energy/'],
  ['http://localhost:4329/favicon.svg', undefined],
  ['about:blank', undefined],
])('%s is the page %s', (url, page) => {
  expect(pageAt(url)).toBe(page);
});

it('a star stands for any text, on either side', () => {
  expect(overlap('/drills/*', '/drills/ticket/')).toBe(true);
  expect(overlap('/tour/', '/*')).toBe(true);
  expect(overlap('/drills/', '/drills/ticket/')).toBe(false);
});

it('keeps an entry that covers a run, and replaces one that does not', () => {
  const known = parseVisits('kept\t/a/ /b/\r\nmoved\t/a/\r\nnot run\t/c/\r\n');
  const seen = new Map(Object.entries({ kept: ['/a/'], moved: ['/c/', '/b/'], 'no page': [] }));
  expect(Object.fromEntries(parseVisits(formatVisits(withSeen(known, seen))))).toEqual({
    kept: ['/a/', '/b/'],
    moved: ['/b/', '/c/'],
    'no page': ['/*'],
    'not run': ['/c/'],
  });
});
