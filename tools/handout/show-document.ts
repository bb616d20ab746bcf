/** Loads a handout document in a browser page, with the styles and images of the built site. */
import { existsSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { replaceDropDowns } from './choices.ts';
import { mergePages } from './merge-pages.ts';
import { fitOutputs } from './outputs.ts';
import { SITE } from './pages.ts';
import { moveSolutions } from './solutions.ts';

export interface HandoutOptions {
  /** The heading of the solutions section at the end. If absent, solutions are omitted. */
  readonly solutions?: string;
}

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css',
  svg: 'image/svg+xml',
  woff2: 'font/woff2',
};

/** Loads the document and prepares it for printing. */
export async function showDocument(page: Page, html: string, options: HandoutOptions): Promise<void> {
  await page.route('**/*', async (route) => {
    const { pathname } = new URL(route.request().url());
    if (pathname === '/') return route.fulfill({ body: html, contentType: 'text/html' });
    const path = new URL(pathname.slice(1), SITE);
    if (!existsSync(path)) return route.abort();
    const contentType = TYPES[pathname.split('.').at(-1) ?? ''] ?? 'application/octet-stream';
    return route.fulfill({ body: readFileSync(path), contentType });
  });
  await page.goto('http://handout.invalid/');
  await page.evaluate(mergePages);
  await page.evaluate(replaceDropDowns);
  await page.evaluate(fitOutputs);
  await page.evaluate(moveSolutions, options.solutions);
}
