/**
 * Measures each German lesson's page height, the position of its first interactive control and its download size, in
 * a window of 1366 × 768.
 */
import { chromium, type Response } from '@playwright/test';
import { COURSE, lessonSlug } from '../../src/site/course/course-map.ts';
import { CHROMIUM_FLAGS, ensureChromium } from '../browser/chromium.ts';
import { quantile } from './measure.ts';
import { weightOf } from './page-weights.ts';

const VIEWPORT = { width: 1366, height: 768 };

/**
 * Runs in the page: returns its height and the position of its first control. Run buttons, check questions and a
 * widget's reset and link buttons do not count.
 */
function measurePage() {
  const tops = [
    ...document.querySelectorAll(
      ':is(.widget, .live-figure, [data-workbench], .pic) :is(button, input, select)',
    ),
  ]
    .filter((control) => control.checkVisibility() && !control.closest('.widget-foot, .check'))
    .map((control) => control.getBoundingClientRect().top);
  return { heightPx: document.documentElement.scrollHeight, firstControlPx: Math.round(Math.min(...tops)) };
}

export async function measureLessons(base: string) {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  const lessons = [];
  try {
    for (const slug of COURSE.flatMap((module) =>
      module.lessons.map((lesson) => lessonSlug(module, lesson)),
    )) {
      const page = await browser.newPage({ viewport: VIEWPORT });
      const responses: Response[] = [];
      page.on('response', (response) => responses.push(response));
      await page.goto(`${base}/${slug}/`, { waitUntil: 'networkidle' });
      const { htmlBytes, cssBytes, jsBytes } = await weightOf(slug, responses);
      lessons.push({ slug, ...(await page.evaluate(measurePage)), bytes: htmlBytes + cssBytes + jsBytes });
      await page.close();
    }
  } finally {
    await browser.close();
  }
  const screens = lessons.map(({ heightPx }) => heightPx / VIEWPORT.height);
  return {
    controlWithinTwoScreens: lessons.filter(({ firstControlPx }) => firstControlPx < 2 * VIEWPORT.height)
      .length,
    medianScreens: quantile(screens, 0.5),
    lessons,
  };
}
