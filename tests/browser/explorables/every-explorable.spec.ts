/** One visit of each explorable. The last test fails if the built site has one without a visit. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { builtPages, documentAt, textAt } from '../support/built-site.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';
import { textSizesIn } from '../support/text-sizes.ts';
import { expectStageFits, openWidget } from '../support/widgets.ts';
import { AVAILABILITY_VISITS } from './availability-visits.ts';
import { CLUSTER_VISITS } from './cluster-visits.ts';
import { ZFS_VISITS } from './zfs-visits.ts';

const VISITS = { ...AVAILABILITY_VISITS, ...CLUSTER_VISITS, ...ZFS_VISITS };
const FRAME = /<section class="widget [^>]*? id="([^"]+)"/g;
const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 320, height: 640 };
const MAX_HEIGHT_PX = 700;
const MIN_TEXT_PX = 10;

// Blocks that are still sliding when the window shrinks would stick out of it.
test.use({ viewport: LAPTOP, reducedMotion: 'reduce' });

/** Gives an embed page the state and the column of a lesson. Runs in the page, before its scripts. */
function imitateLesson(): void {
  const column = new CSSStyleSheet();
  column.replaceSync('main { width: min(1038px, 100vw - 32px); padding: 0 !important; margin: auto }');
  document.adoptedStyleSheets = [column];
  new MutationObserver((_, observer) => {
    document.documentElement.dataset.lessonPage = '';
    observer.disconnect();
  }).observe(document, { childList: true });
}

/** Runs in the page: the height from the title to the end of the result. */
function heightToResult(frame: Element): number {
  const parts = [...frame.querySelectorAll('.widget-stage, .widget-controls, .widget-happened')];
  const bottom = Math.max(...parts.map((part) => part.getBoundingClientRect().bottom));
  return bottom - frame.getBoundingClientRect().top;
}

/** Runs in the page. */
function unfold(frame: Element): void {
  frame.querySelector<HTMLElement>('.widget-more > [aria-expanded="false"]')?.click();
  for (const details of frame.querySelectorAll('details')) details.open = true;
}

async function scan(page: Page, within: string, state: string, bothThemes: boolean): Promise<void> {
  await page.setViewportSize(LAPTOP);
  // A control that has scrolled under a sticky part would count as overlapping it.
  await page.evaluate(() => scrollTo(0, 0));
  await expectNoViolations(page, { within, state, bothThemes });
  await page.setViewportSize(PHONE);
}

for (const [id, { lang, address, isEmbedded, isTall, states }] of Object.entries(VISITS))
  test(`${id} answers, passes axe, and is legible at 320 px`, async ({ page }) => {
    const complaints = collectPageErrors(page);
    if (!isEmbedded && !address) await page.addInitScript(imitateLesson);
    const widget = await openWidget(page, address ?? `${lang ? '' : '/en'}/embed/${id}/`, id);
    for (const [at, { by, says, isScanned }] of states.entries()) {
      if (isEmbedded) await widget.evaluate(unfold);
      for (const act of by) await act(widget);
      await expect(widget).toContainText(says);
      if (at === 0 && !isEmbedded && !isTall)
        expect(await widget.evaluate(heightToResult)).toBeLessThanOrEqual(MAX_HEIGHT_PX);
      await widget.evaluate(unfold);
      if (at === 0 || isScanned) await scan(page, address ? `#${id}` : 'body', String(says), at === 0);
      await expectNoSidewaysScroll(page);
      await expectStageFits(widget);
      if (at > 0) continue;
      const [smallest] = await textSizesIn(widget);
      expect(smallest.px, smallest.text).toBeGreaterThanOrEqual(MIN_TEXT_PX);
    }
    expect(complaints).toEqual([]);
  });

test('the embedded demo starts and passes axe', async ({ page }) => {
  const complaints = collectPageErrors(page);
  await page.goto('/embed/live-demo/');
  await expect(page.locator('astro-island:not([ssr]) [data-embed]')).toHaveCount(1);
  await expectNoViolations(page, { bothThemes: false });
  expect(complaints).toEqual([]);
});

test('each built explorable has a visit, a first result and a note for readers without scripts', () => {
  const built = builtPages()
    .filter((address) => address.startsWith('/en/'))
    .flatMap((address) => [...textAt(address).matchAll(FRAME)].map(([, id]) => id));
  expect(new Set(built)).toEqual(new Set(Object.keys(VISITS)));
  for (const [id, { address = `/embed/${id}/` }] of Object.entries(VISITS)) {
    const widget = documentAt(address).getElementById(id);
    for (const part of ['.widget-happened [aria-live]', 'noscript'])
      expect(widget.querySelector(part)?.text, `${part} of ${id}`).toMatch(/\w/);
  }
});
