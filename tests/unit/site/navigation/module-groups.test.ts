import { expect, it } from 'vitest';
import { CORE_LESSONS, COURSE, LESSONS } from '../../../../src/site/course/course-map.ts';
import { groupLessons, groupModules } from '../../../../src/site/navigation/module-groups.ts';

it('keeps modules without a core lesson out of the core', () => {
  const { core, other } = groupModules(COURSE);
  expect(other.map(({ slug }) => slug)).toEqual(['getting-started', 'sources', 'exam']);
  expect(core.flatMap(({ lessons }) => groupLessons(lessons).core)).toEqual(CORE_LESSONS);
});

it('lists every other lesson as a deeper one, in reading order', () => {
  expect(groupLessons(LESSONS).other).toEqual(LESSONS.filter((lesson) => !CORE_LESSONS.includes(lesson)));
});
