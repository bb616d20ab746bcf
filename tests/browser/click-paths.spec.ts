import { expect } from '@playwright/test';
import { parse } from 'node-html-parser';
import { COURSE, lessonSlug } from '../../src/site/course/course-map.ts';
import { guideOf } from '../../src/site/exercises/catalog.ts';
import { CATALOG } from '../../src/site/exercises/index.ts';
import { LANGUAGES } from './support/accessibility.ts';
import { test } from './support/test.ts';

const SLUGS: readonly string[] = [
  ...COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson))),
  ...CATALOG.flatMap((entry) => guideOf(entry) ?? []).map((guide) => `how-to/${guide}`),
];

for (const { lang, root } of LANGUAGES) {
  test(`every click path in the lessons and guides is in its command's box (${lang})`, async ({
    request,
  }) => {
    let count = 0;
    for (const slug of SLUGS) {
      const response = await request.get(`${root}${slug}/`, { failOnStatusCode: true });
      const paths = parse(await response.text()).querySelectorAll('.command-path');
      const stray = paths.filter((path) => !path.closest('.command')?.querySelector('.command-line'));
      expect
        .soft(
          stray.map(({ text }) => text),
          slug,
        )
        .toEqual([]);
      count += paths.length;
    }
    expect(count).toBeGreaterThan(50);
  });
}

test('click paths open and close with their section', async ({ page }) => {
  await page.goto('/clustering/what-a-cluster-is/');
  const section = page.locator('.live-more:has(.command-path)').first();
  const shown = page.locator('.command-path:visible');
  const outside = await page.locator('.command > .command-path:not(.live-more *)').count();
  await expect(shown).toHaveCount(outside);
  await section.locator('summary').first().click();
  await expect(shown).toHaveCount(outside + (await section.locator('.command-path').count()));
});
