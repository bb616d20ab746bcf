import { readdirSync, readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { expectUsableGuide, GUIDES } from './support/how-to.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { watchNetwork } from './support/quiet-network.ts';
import { test } from './support/test.ts';

const DOCS = new URL('../../content/docs/', import.meta.url);

/** A page without the sidebar has a layout of its own. */
function layoutOf(file: string): string {
  if (/^template: splash/m.test(readFileSync(new URL(file, DOCS), 'utf8'))) return file;
  return (
    /^how-to\/(?!index)|^tools\/|quiz\.mdx$/.exec(file)?.[0] ?? (file.includes('/') ? 'lesson' : 'article')
  );
}

/** Every page of one language. Slugs are below its root: `''`, `about/`, `availability/formula/` … */
const PAGES = readdirSync(DOCS, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.mdx') && !file.startsWith('en/'))
  .sort()
  .map((file) => ({
    slug: file.replace(/(index)?\.mdx$/, '').replace(/([^/])$/, '$1/'),
    layout: layoutOf(file),
  }));

for (const [turn, { root, colorScheme }] of LANGUAGES.entries()) {
  for (const { slug, layout } of PAGES) {
    // The languages share their markup, so axe scans one. Choosing by the slug keeps the choice when pages are added.
    const isScanned = slug.length % LANGUAGES.length === turn;
    const bothThemes = PAGES.find((other) => other.layout === layout)?.slug === slug;
    test(`${root}${slug} ${isScanned ? 'breaks no rule' : 'loads'}, fits a phone and makes no third-party requests`, async ({
      page,
    }) => {
      const complaints = collectPageErrors(page);
      const networkIsQuiet = watchNetwork(page);
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width: 320, height: 640 });
      await page.goto(root + slug);
      await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
      await expectNoSidewaysScroll(page);
      await page.setViewportSize({ width: 1280, height: 720 });
      if (isScanned) await expectNoViolations(page, { bothThemes });
      else await networkIsQuiet();
      if (GUIDES.some((guide) => slug === `how-to/${guide}/`)) await expectUsableGuide(page);
      expect(complaints).toEqual([]);
    });
  }
}

test('every page has a policy, a description, a link preview, an icon and the credit', async ({
  request,
}) => {
  for (const { root } of LANGUAGES) {
    for (const { slug } of PAGES) {
      const html = await (await request.get(root + slug)).text();
      expect(html, slug).toContain('<meta http-equiv="Content-Security-Policy"');
      expect(html, slug).toMatch(/<meta name="description" content="[^"]{20,}/);
      expect(html, slug).toMatch(/<title>[^<]*(Proxmox|ZFS|SLA)[^<]* \| Quorate</);
      expect(html, slug).toMatch(/<meta property="og:title" content="[^"]*(Proxmox|ZFS|SLA)/);
      expect(html, slug).toMatch(/<meta property="og:image:alt" content="[^"]{20,}/);
      const picture =
        /<meta property="og:image" content="(?:https?:\/\/[^/]+)?(\/[^"]+)/.exec(html)?.[1] ?? 'none';
      expect((await request.head(picture)).headers()['content-type'], slug).toBe('image/png');
      expect(html, slug).toContain('favicon.svg');
      expect(html, slug).toContain('Stefan Bohn');
      expect(html, slug).toMatch(/Inoffiziell|Unofficial/);
    }
  }
});

test('the cheat sheet fills one page of A4', async ({ page }) => {
  for (const { root } of LANGUAGES) {
    await page.goto(`${root}cheat-sheet/`);
    const paper = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
    expect(paper.match(/\/Type\s*\/Page\b/g), root).toHaveLength(1);
    expect(paper).toMatch(/\/MediaBox\s*\[0 0 59\d\S* 84\d/);
  }
});
