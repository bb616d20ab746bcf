import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';
import { isLessonLab } from '#site/exercises/catalog.ts';
import { CATALOG } from '#site/exercises/index.ts';

/** Whether a lesson's source embeds the lab, as `<Lab>` or `<PaperLab>`. */
const hasLab = (text: string | undefined, id: string) =>
  text?.includes(`<Lab id="${id}" />`) === true || text?.includes(`<PaperLab id="${id}" />`) === true;

const pages = globSync('content/docs/**/*.mdx').map((path) => ({ path, text: readFileSync(path, 'utf8') }));

const lessonPaths = new Map(
  COURSE.flatMap((module) => module.lessons.map((lesson) => [lesson.id, lessonSlug(module, lesson)])),
);

describe('the labs', () => {
  it.each(CATALOG.filter(isLessonLab))(
    '$id appears in the lesson that it names, in both languages',
    ({ id, lesson }) => {
      const found = pages.filter(({ text }) => hasLab(text, id)).map(({ path }) => path);
      const slug = lessonPaths.get(lesson);
      expect(found.sort()).toEqual([`content/docs/${slug}.mdx`, `content/docs/en/${slug}.mdx`].sort());
    },
  );
});
