/** Measures, in both languages on a phone, each guide's weight, first answer and checks, and two paths that a reader takes in an outage. */
import { type Browser, chromium, type Page, type Response } from '@playwright/test';
import { fillText, valuesOf } from '../../src/course/how-to/template.ts';
import { guideOf } from '../../src/site/exercises/catalog.ts';
import { CATALOG } from '../../src/site/exercises/index.ts';
import { loadGuide } from '../../src/site/how-to/files.ts';
import { CHROMIUM_FLAGS, ensureChromium } from '../browser/chromium.ts';
import { weightOf } from './page-weights.ts';

const PHONE = { width: 390, height: 844 };
const COMMAND_MAX = 60;
const VERDICT = '[data-verdict]:not([hidden], .guide-verify *)';

/** Gives the first answer to each check until there is a verdict, and returns the number of taps. */
async function answerToVerdict(page: Page): Promise<number> {
  let taps = 0;
  for (; (await page.locator(VERDICT).count()) === 0; taps++)
    await page.locator('.guide-check[data-state=open] .guide-answers > button:visible').first().click();
  return taps;
}

async function measurePaths(browser: Browser, root: string) {
  const page = await browser.newPage({ viewport: PHONE, reducedMotion: 'reduce' });
  const boxOf = async (selector: string) =>
    (await page.locator(selector).boundingBox()) ?? { y: Number.NaN, height: Number.NaN };
  await page.goto(`${root}/`);
  await page.locator('main a[href$="/node-down/"]').first().click();
  const verdictTaps = 1 + (await answerToVerdict(page));
  const verdict = await boxOf(VERDICT);
  await page.goto(`${root}/how-to/after-failover/`);
  await answerToVerdict(page);
  const shortWay = (await boxOf('#verify, #kontrollieren')).y - (await boxOf('#checks, #prüfen')).y;
  await page.close();
  return {
    verdictTaps,
    isVerdictOnScreen: verdict.y >= 0 && verdict.y + verdict.height <= PHONE.height,
    /** From the answered checks to the end of the last step. */
    shortWayScreens: Math.round((100 * shortWay) / PHONE.height) / 100,
  };
}

/** The commands of the guide's own checks, with the example's names, and whether each check names a place to click. */
async function measureChecks(page: Page, id: string) {
  const example = valuesOf(loadGuide(id));
  const checks = await page.locator('.guide-check:has([data-template])').evaluateAll((all) =>
    all.map((check) => ({
      isFinal: check.closest('.guide-verify') !== null,
      hasPlace: [...check.querySelectorAll('.ui-name, .command-path')].some(
        (name) => name.textContent !== 'Shell',
      ),
      commands: [...check.querySelectorAll<HTMLElement>('[data-template]')].map(
        ({ dataset }) => dataset.template ?? '',
      ),
    })),
  );
  const own = checks.filter(({ isFinal }) => !isFinal);
  const commands = checks.flatMap((check) => check.commands).map((command) => fillText(command, example));
  const answer = await page.locator('.guide-answers > button:visible').first().boundingBox();
  return {
    firstAnswerEnd: Math.round(answer ? answer.y + answer.height : Number.NaN),
    checksWithCommand: own.length,
    checksWithPlace: own.filter(({ hasPlace }) => hasPlace).length,
    longCommands: commands.filter(({ length }) => length > COMMAND_MAX),
  };
}

async function measureLanguage(root: string) {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  const guides: ({ id: string; bytes: number } & Awaited<ReturnType<typeof measureChecks>>)[] = [];
  try {
    for (const { id } of CATALOG.filter(guideOf)) {
      const page = await browser.newPage({ viewport: PHONE });
      const responses: Response[] = [];
      page.on('response', (response) => responses.push(response));
      await page.goto(`${root}/how-to/${id}/`, { waitUntil: 'networkidle' });
      const { htmlBytes, cssBytes, jsBytes } = await weightOf(id, responses);
      guides.push({ id, bytes: htmlBytes + cssBytes + jsBytes, ...(await measureChecks(page, id)) });
      await page.close();
    }
    const mostBytes = Math.max(...guides.map(({ bytes }) => bytes));
    const sum = (name: 'checksWithCommand' | 'checksWithPlace') =>
      guides.reduce((total, guide) => total + guide[name], 0);
    return {
      ...(await measurePaths(browser, root)),
      mostBytes,
      firstAnswersOnScreen: guides.filter(({ firstAnswerEnd }) => firstAnswerEnd <= PHONE.height).length,
      checksWithCommand: sum('checksWithCommand'),
      checksWithPlace: sum('checksWithPlace'),
      longCommands: [...new Set(guides.flatMap(({ longCommands }) => longCommands))],
      guides,
    };
  } finally {
    await browser.close();
  }
}

export async function measureGuides(base: string) {
  return { de: await measureLanguage(base), en: await measureLanguage(`${base}/en`) };
}
