/**
 * `npm run handout`: writes the course and the presentation slides with their speaker notes as PDF files to
 * `handout/`, in both languages. Solutions are printed at the end, unless `-- --without-solutions` is given.
 */

import { existsSync, mkdirSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { type Browser, chromium } from '@playwright/test';
import { LANGUAGES } from '../../src/i18n/language.ts';
import { CHROMIUM_FLAGS, findChromium } from '../browser/chromium.ts';
import { courseDocument, deckDocument, SITE } from './pages.ts';
import { type HandoutOptions, showDocument } from './show-document.ts';

const FOLDER = new URL('../../handout/', import.meta.url);
const SOLUTIONS = { de: 'Lösungen', en: 'Solutions' } as const;
const MEGABYTE = 1_000_000;

/** Prints an HTML document to a PDF file. */
async function print(browser: Browser, html: string, file: URL, options: HandoutOptions = {}): Promise<void> {
  const page = await browser.newPage();
  await showDocument(page, html, options);
  await page.pdf({
    path: fileURLToPath(file),
    format: 'A4',
    outline: true,
    tagged: true,
    printBackground: true,
    margin: { top: '16mm', bottom: '18mm', left: '16mm', right: '16mm' },
    displayHeaderFooter: true,
    headerTemplate: '<span></span>',
    footerTemplate:
      '<p style="inline-size:100%;text-align:center;font-size:8px;color:#444"><span class="pageNumber"></span></p>',
  });
  await page.close();
  console.log(`${fileURLToPath(file)}  ${(statSync(file).size / MEGABYTE).toFixed(1)} MB`);
}

async function main(): Promise<void> {
  const executablePath = findChromium();
  if (!executablePath)
    throw new Error('No Chromium was found. Install Chromium or Chrome, or name one with CHROMIUM_PATH.');
  if (!existsSync(SITE)) throw new Error('The site has not been built yet: npm run build');
  const omitsSolutions = process.argv.includes('--without-solutions');
  mkdirSync(FOLDER, { recursive: true });
  const browser = await chromium.launch({ executablePath, args: CHROMIUM_FLAGS });
  for (const lang of LANGUAGES) {
    const solutions = omitsSolutions ? {} : { solutions: SOLUTIONS[lang] };
    await print(browser, courseDocument(lang), new URL(`quorate-course-${lang}.pdf`, FOLDER), solutions);
    await print(browser, deckDocument(lang), new URL(`quorate-talk-${lang}.pdf`, FOLDER));
  }
  await browser.close();
}

await main();
