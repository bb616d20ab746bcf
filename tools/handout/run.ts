/**
 * `npm run handout`: writes the course and all slides with their speaker notes as PDF files, and the webinar as a
 * PowerPoint file, to `handout/`, in both languages. Solutions are printed at the end, unless `-- --without-solutions`
 * is given. With `-- --address <url>`, the slides have the QR code of the course's public address.
 */

import { copyFileSync, existsSync, mkdirSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { LANGUAGES } from '#i18n/language.ts';
import { parsePublicAddress } from '#widgets/ui/frame/public-address.ts';
import { serve } from '../bench/serve.ts';
import { CHROMIUM_FLAGS, findChromium } from '../browser/chromium.ts';
import { courseDocument, SITE } from './pages.ts';
import { openPrintView, PRINT_VIEWS, savePowerPoint } from './print-view.ts';
import { showDocument } from './show-document.ts';

const FOLDER = new URL('../../handout/', import.meta.url);
const SOLUTIONS = { de: 'Lösungen', en: 'Solutions' } as const;
const MEGABYTE = 1_000_000;

function report(file: URL): void {
  console.log(`${fileURLToPath(file)}  ${(statSync(file).size / MEGABYTE).toFixed(1)} MB`);
}

/** Prints the page to a PDF file and closes it. */
async function print(page: Page, file: URL): Promise<void> {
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
  report(file);
}

function readOptions() {
  const { values } = parseArgs({
    options: { 'without-solutions': { type: 'boolean' }, address: { type: 'string' } },
  });
  const address = values.address === undefined ? undefined : parsePublicAddress(values.address);
  if (values.address !== undefined && !address)
    throw new Error(
      `--address needs a web address such as https://example.org/course/, not '${values.address}'.`,
    );
  return { address, omitsSolutions: values['without-solutions'] };
}

async function main(): Promise<void> {
  const { address, omitsSolutions } = readOptions();
  const executablePath = findChromium();
  if (!executablePath)
    throw new Error('No Chromium was found. Install Chromium or Chrome, or name one with CHROMIUM_PATH.');
  if (!existsSync(SITE)) throw new Error('The site has not been built yet: npm run build');
  mkdirSync(FOLDER, { recursive: true });
  const site = `${await serve(fileURLToPath(SITE))}/`;
  const browser = await chromium.launch({ executablePath, args: CHROMIUM_FLAGS });
  for (const lang of LANGUAGES) {
    const course = await browser.newPage();
    await showDocument(course, courseDocument(lang), omitsSolutions ? {} : { solutions: SOLUTIONS[lang] });
    await print(course, new URL(`quorate-course-${lang}.pdf`, FOLDER));

    const talk = await browser.newPage();
    await openPrintView(talk, PRINT_VIEWS.allSlides, { site, lang, address });
    await print(talk, new URL(`quorate-talk-${lang}.pdf`, FOLDER));

    const webinar = await browser.newPage();
    const file = new URL(`quorate-webinar-${lang}.pptx`, FOLDER);
    copyFileSync(await savePowerPoint(webinar, { site, lang, address }), file);
    await webinar.close();
    report(file);
  }
  await browser.close();
}

await main();
