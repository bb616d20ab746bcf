/** Measures each guide in both languages at 1366 × 768, before any question is answered. */
import { chromium, type Response } from '@playwright/test';
import { guideOf } from '../../src/site/exercises/catalog.ts';
import { CATALOG } from '../../src/site/exercises/index.ts';
import { CHROMIUM_FLAGS, ensureChromium } from '../browser/chromium.ts';
import { quantile } from './measure.ts';
import { weightOf } from './page-weights.ts';

const VIEWPORT = { width: 1366, height: 768 };

/** Runs in the page: returns where "Steps" begins and the page ends, in screens, and counts the first screen's fields. */
function measurePage() {
  const topOf = (element: Element | null): number => element?.getBoundingClientRect().top ?? Number.NaN;
  const screens = (pixels: number): number => Math.round((100 * pixels) / innerHeight) / 100;
  return {
    stepsScreens: screens(topOf(document.querySelector('#steps, #schritte'))),
    pageScreens: screens(document.documentElement.scrollHeight),
    fields: [...document.querySelectorAll('main :is(input, select)')].filter(
      (field) => field.checkVisibility() && topOf(field) < innerHeight,
    ).length,
  };
}

async function measureLanguage(root: string) {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  const guides = [];
  try {
    for (const { id } of CATALOG.filter(guideOf)) {
      const page = await browser.newPage({ viewport: VIEWPORT });
      const responses: Response[] = [];
      page.on('response', (response) => responses.push(response));
      await page.goto(`${root}/how-to/${id}/`, { waitUntil: 'networkidle' });
      const { htmlBytes, cssBytes, jsBytes } = await weightOf(id, responses);
      guides.push({ id, ...(await page.evaluate(measurePage)), bytes: htmlBytes + cssBytes + jsBytes });
      await page.close();
    }
  } finally {
    await browser.close();
  }
  return {
    medianStepsScreens: quantile(
      guides.map(({ stepsScreens }) => stepsScreens),
      0.5,
    ),
    mostFields: Math.max(...guides.map(({ fields }) => fields)),
    mostBytes: Math.max(...guides.map(({ bytes }) => bytes)),
    guides,
  };
}

export async function measureGuides(base: string) {
  return { de: await measureLanguage(base), en: await measureLanguage(`${base}/en`) };
}
