import { describe, expect, it } from 'vitest';
import { parseCourse, parsePlacement } from '#site/course/course-schema.ts';

const COURSE = `modules:
  - id: M0
    slug: start
    slides: 5
    title: { de: Einstieg, en: Start }
    deed: { de: Sie lesen., en: You read. }
    lessons:
      - id: L0.1
        slug: first
        title: { de: Eins, en: One }
      - id: L0.2
        slug: second
        title: { de: Zwei, en: Two }
`;

const replaces = (id: string, page: string) =>
  `slug: second\n        replaces: [{ id: ${id}, page: ${page} }]`;

describe('the course file', () => {
  it('is read with a BOM and CRLF, and with a single slide as a number', () => {
    const [module] = parseCourse(`\ufeff${COURSE.replaceAll('\n', '\r\n')}`);
    expect(module?.slides).toBe('5');
    expect(module?.lessons.map(({ title }) => title.en)).toEqual(['One', 'Two']);
  });

  it('takes any unused lesson id at any position', () => {
    const [module] = parseCourse(COURSE.replace('L0.1', 'L5.10'));
    expect(module?.lessons.map(({ id }) => id)).toEqual(['L5.10', 'L0.2']);
  });

  it('rejects a lesson id that another module uses', () => {
    const second = COURSE.replace('modules:\n', '').replace('M0', 'M1').replace('start', 'more');
    expect(() => parseCourse(COURSE + second)).toThrow('start/first already has the id L0.1');
  });

  it.each([
    ['slug: second', 'slug: second\n        splitFrom: L0.1', '13: splitFrom: expected another lesson'],
    [', en: Two', '', '13: title.en: expected a text'],
    ['slug: second', 'slug: Second one', '12: slug: expected lower-case English words'],
    ['slug: second', 'slug: first', '12: slug: L0.1 already has the slug first'],
    ['slug: second', 'slug: quiz', '12: slug: index and quiz are pages of the module'],
    ['L0.2', 'L0.1', '11: id: start/first already has the id L0.1; choose an unused one'],
    ['L0.2', '0.2', '11: id: expected an id such as L2.1'],
    ['slug: second', replaces('L0.1', 'start/old'), '13: id: L0.1 is in use or already replaced'],
    ['slug: second', replaces('L0.3', 'start/first'), '13: page: start/first is in use'],
    ['slug: second', replaces('L0.3', 'start/quiz'), '13: page: start/quiz is in use'],
    [
      'slug: second',
      replaces('L0.3', '/start/old/'),
      '13: page: expected the slugs of a module and a lesson',
    ],
    [
      'slug: second',
      replaces('L0.3', 'start/old }, { id: L0.3, page: start/older'),
      '13: id: L0.3 is in use',
    ],
    ['slug: start', 'slug: course', '3: slug: course is the overview of the course'],
    ['id: M0', 'id: M1', '2: id: expected M0 at this position'],
    ['slides: 5', 'slides: 5\n    colour: red', '5: colour: there is no such field'],
    ['slides: 5', 'slug: again', '4: Map keys must be unique'],
    [COURSE, '', '1: expected a list under modules'],
  ])('reports the line of error %#', (from, to, problem) => {
    expect(() => parseCourse(COURSE.replace(from, to))).toThrow(`content/course.yaml:${problem}`);
  });
});

it('refuses an unknown list', () => {
  expect(() => parsePlacement(`topics: []\n${COURSE}`)).toThrow('topics');
});
