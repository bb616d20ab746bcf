import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { COURSE, PARTS } from '#site/course/course-map.ts';
import { COURSE_FILE, parseParts } from '#site/course/course-schema.ts';
import { groupParts } from '#site/course/parts.ts';

const idsIn = (parts) => parts.map(({ number, modules }) => `${number}: ${modules.map(({ id }) => id)}`);

it('puts every module into one of four parts', () => {
  expect(idsIn(PARTS)).toEqual(['1: M1', '2: M0,M2,M3', '3: M4,M5,M6', '4: M7,M8,M9,M10,M11']);
});

it('names each part’s quiz after its first module, apart from that module’s own quiz', () => {
  expect(PARTS.map(({ quiz }) => quiz)).toEqual([
    'part-clustering',
    'part-availability',
    'part-raid',
    'part-dual-node',
  ]);
});

it('makes each core module a part if the course file has none, and adds the others to a neighbour', () => {
  const parts = idsIn(groupParts(COURSE, []));
  expect(parts).toHaveLength(9);
  expect([parts[0], ...parts.slice(-2)]).toEqual(['1: M0,M1', '8: M8,M9', '9: M10,M11']);
});

it.each([
  ['from: M7', 'from: M77', 'from: there is no module M77'],
  ['with: [M0]', 'with: [M00]', 'with: there is no module M00'],
  ['picture: zfs', 'picture: raid', 'picture: expected one of cluster, availability, zfs, failover'],
])('refuses "%s" changed to "%s", with its line', (right, wrong, message) => {
  const source = readFileSync(COURSE_FILE, 'utf8').replace(right, wrong);
  expect(() => parseParts(source)).toThrow(new RegExp(`course.yaml:\\d+: ${message}`));
});
