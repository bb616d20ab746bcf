/** Browser test helpers for the trainer's results page, in either language. */
import { readFile } from 'node:fs/promises';
import { expect, type Locator, type Page } from '@playwright/test';
import { press } from './buttons.ts';

export interface NamedText {
  readonly name: string;
  readonly text: string;
}

export interface ResultRow {
  readonly name: string;
  /** The number of passed tasks as displayed, such as `2 of 3`. */
  readonly passed: string;
  /** The status of each task, such as `Not passed`. */
  readonly statuses: readonly string[];
  /** The whole text of each task's cell, with goals, harm and help. */
  readonly cells: readonly string[];
}

/** Uploads files to the results page and waits until it has read them. */
export async function dropFiles(page: Page, files: readonly NamedText[]): Promise<void> {
  await expect(page.locator('.results .file-drop button')).toBeEnabled();
  await page
    .locator('.results [type=file]')
    .setInputFiles(
      files.map(({ name, text }) => ({ name, mimeType: 'application/json', buffer: Buffer.from(text) })),
    );
  await expect(page.locator('.results-files')).toHaveAttribute('data-unread', '0');
}

export async function waitForGrading(page: Page, rows: number): Promise<void> {
  await expect(page.locator('.results-table tbody tr')).toHaveCount(rows);
  await expect(page.locator('.results-report')).toHaveAttribute('data-phase', 'done');
}

/** Reads the table's rows in page order, which is by name. */
export function readTable(page: Page): Promise<ResultRow[]> {
  return page.locator('.results-table tbody tr').evaluateAll((rows) =>
    rows.map((row) => {
      const textOf = (element: HTMLElement | null) => element?.innerText.replace(/\s+/g, ' ').trim() ?? '';
      const [passed, ...tasks] = row.querySelectorAll<HTMLElement>('td[data-label]');
      return {
        name: textOf(row.querySelector('.results-name')),
        passed: textOf(passed),
        statuses: tasks.map((cell) => textOf(cell.querySelector('button') ?? cell)),
        cells: tasks.map(textOf),
      };
    }),
  );
}

/** The messages for files that are not in the table, each with the file name and the cause. */
export const fileMessages = (page: Page): Locator => page.locator('.results-messages li');

/** The button that opens the details. `task` counts from 0. */
export function resultButton(page: Page, name: string, task: number): Locator {
  return page
    .locator('.results-table tbody tr', { has: page.getByText(name, { exact: true }) })
    .first()
    .locator('td')
    .nth(task + 1)
    .getByRole('button');
}

export async function exportCsv(page: Page): Promise<string> {
  const download = page.waitForEvent('download');
  await press(page, /CSV/);
  return readFile(await (await download).path(), 'utf8');
}
