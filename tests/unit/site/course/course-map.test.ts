import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { COURSE, findLesson, lessonSlug } from '#site/course/course-map.ts';

describe('the course map', () => {
  it('numbers modules in order', () => {
    expect(COURSE.map((module) => module.id)).toEqual(COURSE.map((_, n) => `M${n}`));
  });

  it('has a unique, well-formed slug for each lesson', () => {
    const slugs = COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson)));
    expect(new Set(slugs).size).toBe(slugs.length);
    for (const slug of slugs) expect(slug).toMatch(/^[a-z0-9-]+\/[a-z0-9-]+$/);
  });

  it('finds a lesson by its slug, but not by that of its module', () => {
    expect(findLesson('availability/formula')?.lesson.id).toBe('L2.1');
    expect(findLesson('availability')).toBeUndefined();
  });

  it('agrees with the front matter of every lesson that is written, in both languages', () => {
    const docs = new URL('../../../../content/docs/', import.meta.url);
    const slugs = COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson)));
    const written = slugs.filter((slug) => existsSync(new URL(`${slug}.mdx`, docs)));
    expect(written).toContain('availability/formula');
    for (const slug of written) {
      const found = findLesson(slug);
      for (const folder of ['', 'en/']) {
        const text = readFileSync(new URL(`${folder}${slug}.mdx`, docs), 'utf8');
        expect(text).toContain(`id: ${found?.lesson.id}\n`);
        expect(text).toContain(`module: ${found?.module.id}\n`);
      }
    }
  });
});
