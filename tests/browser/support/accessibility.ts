import { expect, type Page } from '@playwright/test';
import type { RunOptions } from 'axe-core';
import { injectAxe } from './axe-scan.ts';

/** The axe tags that select all rules of WCAG 2.2, levels A and AA. */
export const ALL_RULES = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];

/** Rules whose result depends on the theme. */
const COLOUR_RULES = ['color-contrast', 'link-in-text-block'];

type Theme = 'light' | 'dark';

interface ScanOptions {
  /** A selector that limits the scan. Defaults to the whole page. */
  readonly within?: string;
  /** A name for the page's state, used in the failure message. */
  readonly state?: string;
  /** False skips the scan in the other theme, as for a test that runs in both `LANGUAGES`. */
  readonly bothThemes?: boolean;
}

/** Runs axe and returns one line per violation, with the rule, the element and the reason. */
async function violationsOf(page: Page, runOnly: RunOptions['runOnly'], within?: string): Promise<string[]> {
  expect(page.frames(), 'axe looks into no frame').toHaveLength(1);
  await injectAxe(page);
  return page.evaluate(
    async ({ runOnly, within }) => {
      const { violations, incomplete } = await window.scanDrawn(within, {
        resultTypes: ['violations'],
        runOnly,
      });
      const crashed = incomplete.filter(({ error }) => error);
      return [...violations, ...crashed].flatMap(({ id, help, nodes }) =>
        nodes.map((node) => `${id}: ${help} — ${node.target.join(' ')} (${node.failureSummary ?? ''})`),
      );
    },
    { runOnly, within },
  );
}

/**
 * Fails if the page violates WCAG 2.2 A or AA in its current theme, or a colour rule in the other theme. Leaves the
 * page in the other theme.
 */
export async function expectNoViolations(
  page: Page,
  { within, state = 'page', bothThemes = true }: ScanOptions = {},
): Promise<void> {
  const theme = await page.evaluate(() => document.documentElement.dataset.theme);
  const other: Theme = theme === 'dark' ? 'light' : 'dark';
  const broken = await violationsOf(page, { type: 'tag', values: ALL_RULES }, within);
  expect(broken, `${state}, ${theme}`).toEqual([]);
  if (!bothThemes) return;
  await switchTheme(page, other);
  const brokenByColour = await violationsOf(page, { type: 'rule', values: COLOUR_RULES }, within);
  expect(brokenByColour, `${state}, ${other}`).toEqual([]);
}

/** Fails when something makes the page wider than its window. */
export async function expectNoSidewaysScroll(page: Page): Promise<void> {
  const excess = await page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
  expect(excess).toBeLessThanOrEqual(0);
}

/** Scans a part of the page, and checks that the page fits its window. */
export async function expectAccessible(page: Page, within?: string): Promise<void> {
  await expectNoViolations(page, { within });
  await expectNoSidewaysScroll(page);
}

/** Scans a part of the page, and checks that the page fits a phone. Leaves the window at a laptop's size. */
export async function expectAccessibleAndFitsPhone(page: Page, within: string): Promise<void> {
  await expectNoViolations(page, { within });
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  await page.setViewportSize({ width: 1366, height: 768 });
}

/** Switches the open page's theme and lets its scripts react. */
async function switchTheme(page: Page, theme: Theme): Promise<void> {
  await page.evaluate(async (value) => {
    document.documentElement.setAttribute('data-theme', value);
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  }, theme);
}

/** Both languages; their pages open in different themes, so that each theme is opened as well as switched to. */
export const LANGUAGES = [
  { lang: 'de', root: '/', colorScheme: 'light' },
  { lang: 'en', root: '/en/', colorScheme: 'dark' },
] as const;
