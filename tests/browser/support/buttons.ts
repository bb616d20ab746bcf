/** Finds and presses buttons by their accessible name. A string must be the whole name. */
import type { Locator, Page } from '@playwright/test';

type Name = string | RegExp;

export const button = (within: Page | Locator, name: Name): Locator =>
  within.getByRole('button', { name, exact: true });

/** Presses the button with Enter, as soon as it is enabled. Playwright's own `press` would not wait for that. */
export const press = (within: Page | Locator, name: Name): Promise<void> =>
  within.getByRole('button', { name, exact: true, disabled: false }).press('Enter');
