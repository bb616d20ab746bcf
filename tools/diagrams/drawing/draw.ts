/** Renders Mermaid sources in a headless Chromium without network access. */
import { readFileSync } from 'node:fs';
import { createRequire, stripTypeScriptTypes } from 'node:module';
import path from 'node:path';
import { type Browser, chromium, type Page, type Route } from '@playwright/test';
import type { Mermaid } from 'mermaid';
import type { DiagramSource } from '#site/diagrams/source.ts';
import { CHROMIUM_FLAGS, ensureChromium } from '../../browser/chromium.ts';
import { FRAME_WORDS } from './frame-words.ts';
import type { flattenDrawing } from './page/flatten.ts';
import { MERMAID_CONFIG, PAINTS, STATES, STYLE_SHEET, withPhaseColours } from './theme.ts';

const BUNDLE = createRequire(import.meta.url).resolve('mermaid/dist/mermaid.min.js');
/** A non-existent origin. Requests to it are intercepted and served by `serveRequest`. */
const PAGE_ORIGIN = 'http://studio.invalid/';
const EMPTY_PAGE =
  '<!doctype html><html lang="en"><body style="font-family: DejaVu Sans, Verdana, sans-serif"></body></html>';

declare global {
  interface Window {
    mermaid: Mermaid;
    flattenDrawing: typeof flattenDrawing;
  }
}

export interface DiagramRenderer {
  /** Renders a source to SVG. Rejects with Mermaid's error message when the source is invalid or causes a warning. */
  readonly draw: (source: DiagramSource) => Promise<string>;
  readonly close: () => Promise<void>;
}

function scriptOf(file: string): string {
  const source = readFileSync(new URL(`page/${path.basename(file)}`, import.meta.url), 'utf8');
  return stripTypeScriptTypes(source);
}

function serveRequest(route: Route): Promise<void> {
  const url = route.request().url();
  if (!url.startsWith(PAGE_ORIGIN)) return route.abort();
  return url.endsWith('.ts')
    ? route.fulfill({ contentType: 'text/javascript', body: scriptOf(url) })
    : route.fulfill({ contentType: 'text/html', body: EMPTY_PAGE });
}

async function prepare(browser: Browser): Promise<Page> {
  const page = await browser.newPage({ timezoneId: 'UTC', locale: 'en-GB' });
  await page.route('**/*', serveRequest);
  await page.goto(PAGE_ORIGIN);
  await page.addStyleTag({ content: STYLE_SHEET });
  await page.addScriptTag({ path: BUNDLE });
  await page.addScriptTag({
    type: 'module',
    content: `import { flattenDrawing } from '${PAGE_ORIGIN}flatten.ts'; window.flattenDrawing = flattenDrawing;`,
  });
  await page.waitForFunction(() => 'flattenDrawing' in window);
  return page;
}

async function drawOn(page: Page, source: DiagramSource): Promise<string> {
  const { name, lang, title, desc, drawable } = source;
  const frameWords = FRAME_WORDS[lang];
  const sheet = { prefix: `diagram-${name}`, title, desc, paints: PAINTS, states: STATES, frameWords };
  return page.evaluate(
    async ({ source, config, sheet }) => {
      window.mermaid.initialize(config);
      const { svg: markup, warnings } = await window.mermaid.render('drawing', source);
      // Mermaid only warns about an option or a colour that it ignores.
      if (warnings.length > 0) throw new Error(warnings.map(({ message }) => message).join('\n'));
      document.body.innerHTML = markup;
      const svg = document.body.querySelector('svg');
      if (!svg) throw new Error('Mermaid drew nothing');
      return window.flattenDrawing(svg, sheet);
    },
    { source: withPhaseColours(drawable), config: MERMAID_CONFIG, sheet },
  );
}

/** Launches a browser for rendering. The caller must close it. */
export async function openDiagramRenderer(): Promise<DiagramRenderer> {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  const page = await prepare(browser);
  return { draw: (source) => drawOn(page, source), close: () => browser.close() };
}
