/**
 * The baseline for the click latency benchmark: a page without a framework whose only button replaces a table of 20
 * rows and 8 columns.
 */
import type { Page } from '@playwright/test';

/** Runs in the page: makes the button replace the table. */
function replaceTableOnClick(): void {
  let count = 0;
  const cell = (): string => `<td>Cell ${count++}</td>`;
  const row = (): string => `<tr>${Array.from({ length: 8 }, cell).join('')}</tr>`;
  document.querySelector('button')?.addEventListener('click', () => {
    const main = document.querySelector('main');
    if (main) main.innerHTML = `<table>${Array.from({ length: 20 }, row).join('')}</table>`;
  });
}

export async function openBarePage(page: Page): Promise<void> {
  await page.setContent('<!doctype html><button type="button">Replace</button><main></main>');
  await page.evaluate(replaceTableOnClick);
}
