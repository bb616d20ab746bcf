/** Draws the link previews that have changed into `public/`, and records what each was drawn from. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { chromium } from '@playwright/test';
import sharp from 'sharp';
import { type Plugin, runnerImport } from 'vite';
import { PREVIEW_SIZE } from '#site/page/link-preview.ts';
import { CHROMIUM_FLAGS, ensureChromium } from '../../browser/chromium.ts';
import type * as Pages from './pages.tsx';

const FINGERPRINTS = new URL('fingerprints.json', import.meta.url);
const fileOf = (path: string): URL => new URL(`../../../public/${path}`, import.meta.url);

/** The pages read their style sheets as text. */
const withoutStyleImports: Plugin = {
  name: 'without-style-imports',
  enforce: 'pre',
  resolveId: (id) => (id.endsWith('.css') ? '\0empty' : undefined),
  load: (id) => (id === '\0empty' ? '' : undefined),
};

async function draw(previews: readonly Pages.PreviewPage[]): Promise<void> {
  const browser = await chromium.launch({
    executablePath: ensureChromium(),
    args: [...CHROMIUM_FLAGS, '--disable-lcd-text'],
  });
  try {
    // The logo takes its colours from the colour scheme, and stands on the dark half.
    const page = await browser.newPage({ viewport: PREVIEW_SIZE, colorScheme: 'dark' });
    for (const { path, html } of previews) {
      await page.setContent(html);
      const fits = await page
        .locator('hgroup')
        .evaluate(
          (words) => words.scrollWidth <= words.clientWidth && document.body.scrollHeight <= innerHeight,
        );
      if (!fits) throw new Error(`The title of ${path} does not fit. Shorten it.`);
      // A palette makes the file a third as large.
      const picture = sharp(await page.screenshot()).png({ palette: true, dither: 0, quality: 70 });
      writeFileSync(fileOf(path), await picture.toBuffer());
      console.log(`drawn ${path}`);
    }
  } finally {
    await browser.close();
  }
}

export async function drawPreviews(): Promise<void> {
  // Node cannot import JSX by itself.
  const { module } = await runnerImport<typeof Pages>(fileURLToPath(new URL('pages.tsx', import.meta.url)), {
    plugins: [withoutStyleImports],
  });
  const previews = module.previewPages();
  const drawn: Partial<Record<string, string>> = JSON.parse(readFileSync(FINGERPRINTS, 'utf8'));
  const changed = previews.filter(
    ({ path, fingerprint }) => drawn[path] !== fingerprint || !existsSync(fileOf(path)),
  );
  if (changed.length > 0) await draw(changed);
  const fingerprints = Object.fromEntries(previews.map(({ path, fingerprint }) => [path, fingerprint]));
  writeFileSync(FINGERPRINTS, `${JSON.stringify(fingerprints, null, 2)}\n`);
  console.log(`${previews.length} link previews: ${changed.length} drawn.`);
}
