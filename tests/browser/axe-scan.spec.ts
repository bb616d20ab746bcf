import { expect } from '@playwright/test';
import { ALL_RULES, expectNoViolations } from './support/accessibility.ts';
import { injectAxe } from './support/axe-scan.ts';
import { openFully } from './support/quiet-network.ts';
import { test } from './support/test.ts';

/** Pale text, crowded buttons, and a part of the header that reaches behind the content. */
const FLAWS = `
  main :is(b, h2) { color: #bbb !important }
  main button { all: unset !important; display: block !important; height: 10px !important }
  .site-header { position: absolute !important; z-index: -1; height: 1500px !important; background: #555 }`;

/** Names that come from hidden elements, one of which is empty, and an id that a hidden element repeats. */
const NAMES = `
  <div hidden><p id="named"><b>Name</b></p><p id="empty"><b></b></p><p><b id="named"></b></p></div>
  <input aria-labelledby="named"><input aria-labelledby="empty"><svg role="img"><title>Name</title></svg>`;

const FIGURE = '#figure-quorum-silence';

test('the shortened scan judges every element as a plain one does', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openFully(page, '/en/clustering/quorum/');
  await page.addStyleTag({ content: FLAWS });
  await page.locator('main').evaluate((main, html) => main.insertAdjacentHTML('beforeend', html), NAMES);
  // The header behind the figure leaves its contrast undecided, so it gets a field without a label.
  await page.locator(FIGURE).evaluate((figure) => figure.insertAdjacentHTML('beforeend', '<input>'));
  await injectAxe(page);
  for (const within of [undefined, FIGURE]) {
    const [plain, shortened] = await page.evaluate(
      async ([selector, runOnly]) => {
        const options = { elementRef: true, ancestry: true, runOnly };
        const scans = [await axe.run(selector ?? document, options), await scanDrawn(selector, options)];
        return scans.map((results) =>
          ['violations', 'incomplete', 'passes'].flatMap((verdict) =>
            results[verdict].flatMap(({ id, nodes }) =>
              nodes
                // A plain scan lets hidden elements pass.
                .filter(({ element }) => verdict !== 'passes' || element.checkVisibility())
                .map(({ ancestry }) => `${verdict} ${id} ${ancestry}`),
            ),
          ),
        );
      },
      [within, ALL_RULES],
    );
    expect(plain.join()).toContain('violations');
    expect(shortened).toEqual(plain);
  }
});

test('text that is fading is judged as it will look afterwards', async ({ page }) => {
  await page.setContent('<p style="color: #000; opacity: 0.3; transition: opacity 1000s">Contents</p>');
  const fadeTo = (opacity) =>
    page.locator('p').evaluate(({ style }, to) => style.setProperty('opacity', to), opacity);
  const scan = () => expectNoViolations(page, { within: 'p', bothThemes: false });
  await expect(page.locator('p')).toHaveCSS('opacity', '0.3');
  await fadeTo('1');
  await scan();
  await fadeTo('0.3');
  await expect(scan()).rejects.toThrow('color-contrast');
});
