/** Measures a page's download size before any interaction: bytes of HTML, CSS and JavaScript, each file gzipped. */
import { gzipSync } from 'node:zlib';
import { type Browser, chromium, type Response } from '@playwright/test';
import { readSite } from '../../src/site/build/site-files.ts';
import { CHROMIUM_FLAGS, ensureChromium } from '../browser/chromium.ts';
import { quantile } from './measure.ts';

export interface PageWeight {
  readonly page: string;
  readonly htmlBytes: number;
  readonly cssBytes: number;
  readonly jsBytes: number;
  /** Fonts and images are reported, but are not part of the budget. */
  readonly fontBytes: number;
  readonly imageBytes: number;
  readonly files: number;
}

type Kind = 'htmlBytes' | 'cssBytes' | 'jsBytes' | 'fontBytes' | 'imageBytes';

const KINDS: Record<string, Kind> = {
  document: 'htmlBytes',
  stylesheet: 'cssBytes',
  script: 'jsBytes',
  font: 'fontBytes',
  image: 'imageBytes',
};

/** Sums the sizes of a page's responses by resource type. */
export async function weightOf(page: string, responses: readonly Response[]): Promise<PageWeight> {
  const weight = { page, htmlBytes: 0, cssBytes: 0, jsBytes: 0, fontBytes: 0, imageBytes: 0, files: 0 };
  for (const response of responses) {
    const kind = KINDS[response.request().resourceType()];
    if (!kind || response.status() !== 200) continue;
    const body = await response.body();
    weight[kind] += kind === 'fontBytes' || kind === 'imageBytes' ? body.length : gzipSync(body).length;
    weight.files++;
  }
  return weight;
}

async function weigh(browser: Browser, base: string, page: string): Promise<PageWeight> {
  const tab = await browser.newPage({ viewport: { width: 1280, height: 900 } });
  const responses: Response[] = [];
  tab.on('response', (response) => responses.push(response));
  await tab.goto(base + page, { waitUntil: 'networkidle' });
  const weight = await weightOf(page, responses);
  await tab.close();
  return weight;
}

/** Weights of `pages` (paths such as `/availability/formula/`) as served at `base`. */
export async function weighPages(base: string, pages: readonly string[]): Promise<PageWeight[]> {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  try {
    const weights: PageWeight[] = [];
    for (const page of pages) weights.push(await weigh(browser, base, page));
    return weights;
  } finally {
    await browser.close();
  }
}

const NAMED_FILE = /(?<=(?:<link rel="stylesheet" href|<script[^>]* src)="\/)[^"]+/g;

/**
 * The median size of a build's pages, each with the styles and scripts that its HTML names. What those scripts import
 * does not count, nor do pages that only forward to another.
 */
export function medianPageBytes(folder: string): number {
  const site = readSite(folder);
  const sizes = [...site].flatMap(([path, content]) => {
    const files = (path.endsWith('.html') && content.toString().match(NAMED_FILE)) || [];
    if (!files.some((file) => file.endsWith('.css'))) return [];
    return [path, ...files].reduce((sum, file) => sum + gzipSync(site.get(file) ?? '').length, 0);
  });
  return quantile(sizes, 0.5);
}
