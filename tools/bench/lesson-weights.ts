/** Measures each German lesson's download before any interaction: HTML, CSS and JavaScript, each file gzipped. */
import type { Response } from '@playwright/test';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';
import { openPage, UNTIL_IDLE, withBrowser } from './browser.ts';
import { WHOLE_LESSON_KB } from './budgets.ts';
import { variants } from './effort.ts';
import { weightOf } from './page-weights.ts';

/** Returns the bytes by lesson, for the site served at `base`. */
export function weighLessons(base: string) {
  return withBrowser(async (browser) => {
    const bytes: Record<string, number> = {};
    const slugs = COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson)));
    for (const slug of variants(slugs)) {
      const page = await openPage(browser);
      const responses: Response[] = [];
      page.on('response', (response) => responses.push(response));
      await page.goto(`${base}/${slug}/`, UNTIL_IDLE);
      const { htmlBytes, cssBytes, jsBytes } = await weightOf(slug, [...responses]);
      if (htmlBytes === 0) throw new Error(`The site has no lesson ${slug}.`);
      bytes[slug] = htmlBytes + cssBytes + jsBytes;
      await page.close();
    }
    return { targets: { bytes: 1000 * WHOLE_LESSON_KB }, bytes };
  });
}
