/** Measures each German lesson's download before any interaction: HTML, CSS and JavaScript, each file gzipped. */
import type { Response } from '@playwright/test';
import { COURSE, lessonSlug } from '#site/course/course-map.ts';
import { LAPTOP, withBrowser } from './browser.ts';
import { weightOf } from './page-weights.ts';

/** Returns the bytes by lesson, for the site served at `base`. */
export function weighLessons(base: string): Promise<Record<string, number>> {
  return withBrowser(async (browser) => {
    const bytes: Record<string, number> = {};
    for (const slug of COURSE.flatMap((module) =>
      module.lessons.map((lesson) => lessonSlug(module, lesson)),
    )) {
      const page = await browser.newPage(LAPTOP);
      const responses: Response[] = [];
      page.on('response', (response) => responses.push(response));
      await page.goto(`${base}/${slug}/`, { waitUntil: 'networkidle' });
      const { htmlBytes, cssBytes, jsBytes } = await weightOf(slug, responses);
      bytes[slug] = htmlBytes + cssBytes + jsBytes;
      await page.close();
    }
    return bytes;
  });
}
