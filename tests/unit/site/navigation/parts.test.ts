import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { COURSE, PARTS } from '../../../../src/site/course/course-map.ts';
import { COURSE_FILE, parseParts } from '../../../../src/site/course/course-schema.ts';
import { groupModules, groupParts } from '../../../../src/site/navigation/module-groups.ts';

const idsIn = (parts) =>
  groupParts(COURSE, parts).map(({ number, modules }) => `${number}: ${modules.map(({ id }) => id)}`);

it('groups the core into four parts, and leaves out modules without a core lesson', () => {
  expect(idsIn(PARTS)).toEqual(['1: M1', '2: M2,M3', '3: M4,M5,M6', '4: M7,M8,M10']);
});

it('makes each core module a part if the course file has none', () => {
  expect(groupParts(COURSE, []).map(({ title }) => title)).toEqual(
    groupModules(COURSE).core.map(({ title }) => title),
  );
});

it.each([
  ['from: M7', 'from: M77', 'from: there is no module M77'],
  ['picture: zfs', 'picture: raid', 'picture: expected one of cluster, availability, zfs, failover'],
])('refuses "%s" changed to "%s", with its line', (right, wrong, message) => {
  const source = readFileSync(COURSE_FILE, 'utf8').replace(right, wrong);
  expect(() => parseParts(source)).toThrow(new RegExp(`course.yaml:\\d+: ${message}`));
});
