/** One test for each lesson with live figures. What their frames say is tested in `tests/unit/widgets/figures/`. */
import { expect, type Page } from '@playwright/test';
import { readWidgets } from '#site/build/declarations.ts';
import { lessonSlugs, readPage } from '#tools/content/lesson-page.ts';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { test } from './support/test.ts';
import { measureTexts } from './support/text-sizes.ts';

const LIVE_COMPONENTS = readWidgets().flatMap(({ tag, figureTopic }) => (figureTopic ? tag : []));
const LESSONS = lessonSlugs().filter((slug) =>
  LIVE_COMPONENTS.some((name) => readPage('en', slug).source.includes(`\n<${name} `)),
);

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

/** Runs in the page: lists the words of a picture that are cut, or that other words or a handle cover. */
function illegibleWords(stage: Element): string[] {
  const opacityOf = (part: Element | null): number =>
    part && part !== stage ? Number(part.getAttribute('opacity') ?? 1) * opacityOf(part.parentElement) : 1;
  const bounds = stage.getBoundingClientRect();
  const parts = [...stage.querySelectorAll('text, .live-handle > *')]
    .filter((part) => (part.textContent || part.matches('svg')) && opacityOf(part) > 0.5)
    .map((part) => ({
      name: part.textContent || 'a handle',
      box: part.getBoundingClientRect(),
      isHandle: part.matches('.live-handle > *'),
    }));
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 6;
  return parts.flatMap(({ name, box }, at) => [
    ...(box.left < bounds.left - 1 || box.right > bounds.right + 1 ? [`${name} is cut`] : []),
    ...parts
      .slice(at + 1)
      // A bit that can be flipped is covered by a handle with the same digit.
      .filter((other) => !(other.isHandle && /^[01]$/.test(name) && other.name === name))
      .flatMap((other) => (overlap(box, other.box) ? `${name} and ${other.name} overlap` : [])),
  ]);
}

/** Runs in the page, where a step takes a fraction of the time: operates a figure, and lists the flaws of its frames. */
async function operate(figure: Element): Promise<string[]> {
  const MOST_CLICKS = 12;
  const MIN_TEXT_PX = 13;
  const [flaws, heights, pictures] = [new Set<string>(), new Set(), new Set()];
  const rendered = () => new Promise((resolve) => setTimeout(resolve));
  figure.querySelector<HTMLElement>('.live-again').click();
  await rendered();
  for (let clicks = 0; clicks < MOST_CLICKS; clicks++) {
    const stage = [...figure.querySelectorAll('.live-stage')].find((one) => one.checkVisibility());
    heights.add(figure.clientHeight);
    pictures.add(stage.innerHTML);
    for (const flaw of illegibleWords(stage)) flaws.add(flaw);
    for (const { px, text } of measureTexts(stage)) if (px < MIN_TEXT_PX) flaws.add(`${text} has ${px} px`);
    const handles = stage.querySelectorAll<HTMLElement>('.live-handle');
    const step = figure.querySelector<HTMLElement>('.live-steps > :checked + input');
    const slider = stage.querySelectorAll<HTMLInputElement>('[type="range"]')[clicks];
    const control =
      handles.length > 0 && (!step || clicks % 4 === 3) ? handles[clicks % handles.length] : step;
    if (control) {
      control.scrollIntoView({ block: 'center' });
      const { x, y, width, height } = control.getBoundingClientRect();
      if (!control.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
        flaws.add(`${control.ariaLabel} is covered`);
      control.click();
    } else if (slider) {
      slider.value = slider.value === slider.max ? slider.min : slider.max;
      slider.dispatchEvent(new Event('input', { bubbles: true }));
    } else break;
    await rendered();
  }
  if (heights.size > 1) flaws.add(`the height changes: ${[...heights]}`);
  if (pictures.size < 2) flaws.add('the picture never changes');
  return [...flaws].map((flaw) => `${figure.id}: ${flaw}`);
}

const operateInPage = new Function(
  'figure',
  `${measureTexts}\n${illegibleWords}\nreturn (${operate})(figure);`,
) as typeof operate;

async function expectLegibleFigures(page: Page, layout: 'wide' | 'narrow'): Promise<void> {
  for (const figure of await page.locator('.live-figure:has(.live-player)').all()) {
    await figure.locator('.live-stages').evaluate((stages) => stages.scrollIntoView({ block: 'center' }));
    await expect(figure.locator('astro-island:not([ssr]) .live-stage:visible .cast').first()).toBeVisible();
    expect(await figure.evaluate(operateInPage), layout).toEqual([]);
  }
}

for (const [at, slug] of LESSONS.entries())
  test(`the figures of ${slug} answer, stay legible in both layouts and pass axe`, async ({ page }) => {
    const complaints = collectPageErrors(page);
    // The figures share their colours, so the lessons take turns with the themes.
    await page.emulateMedia({ colorScheme: at % 2 === 0 ? 'light' : 'dark' });
    // German has the longer words.
    await page.goto(`/${slug}/`);
    await expect(page.locator('.live-figure')).not.toHaveCount(0);
    await expectLegibleFigures(page, 'wide');
    // A control that has scrolled under the sticky header would count as overlapping its links.
    await page.evaluate(() => scrollTo(0, 0));
    await expectNoViolations(page, { within: '.live-figure', bothThemes: false });
    await page.setViewportSize({ width: 320, height: 768 });
    await expectLegibleFigures(page, 'narrow');
    await expectNoSidewaysScroll(page);
    expect(complaints).toEqual([]);
  });
