/** Lets a test operate the same controls with either the mouse or the keyboard alone. */
import { expect, type Locator, type Page } from '@playwright/test';
import { probe, typeOver } from './widgets.ts';

export interface InputDevice {
  /** Presses a button, ticks a box, or selects a tab, a row or an entry of a tree. */
  press(control: Locator): Promise<void>;
  /** Puts the cursor in a field. */
  enter(field: Locator): Promise<void>;
  choose(select: Locator, label: string): Promise<void>;
}

export async function fill(device: InputDevice, field: Locator, text: string): Promise<void> {
  await device.enter(field);
  await typeOver(field.page(), text);
}

export function mouse(): InputDevice {
  return {
    press: (control) => control.click(),
    enter: (field) => field.click(),
    choose: async (select, label) => void (await select.selectOption({ label })),
  };
}

const PRESSES_MAX = 120;

/** The keys that lead one step towards the target: Tab between widgets, and arrows within one. Runs in the page. */
function keysTowards(target: Element): string[] {
  const focused = document.activeElement ?? document.body;
  const here = document.getElementById(focused.getAttribute('aria-activedescendant') ?? '') ?? focused;
  if (here === target) return [];
  const isAhead = (here.compareDocumentPosition(target) & Node.DOCUMENT_POSITION_FOLLOWING) > 0;
  const widget = target.closest(
    '[role="tree"], [role="grid"], [role="toolbar"], [role="tablist"], [role="menu"], [role="radiogroup"]',
  );
  // In the terminal, Tab triggers completion unless Escape is pressed first.
  if (!widget?.contains(focused))
    return isAhead ? [...(focused.closest('.term-entry') ? ['Escape'] : []), 'Tab'] : ['Shift+Tab'];
  if (widget.matches('[role="toolbar"], [role="tablist"]:not([aria-orientation="vertical"])'))
    return [isAhead ? 'ArrowRight' : 'ArrowLeft'];
  return [isAhead ? 'ArrowDown' : 'ArrowUp'];
}

/** Whether a click would reach the control. A wide row may be partly out of view. Runs in the page. */
function takesPointer(control: Element): boolean {
  const { left, top, width, height } = control.getBoundingClientRect();
  const hits = [0.5, 0.1].map((share) => document.elementFromPoint(left + share * width, top + height / 2));
  return hits.some((hit) => control.contains(hit));
}

/** Moves the focus to a control with the keyboard alone. */
async function reach(target: Locator): Promise<void> {
  await expect(target).toBeVisible();
  const nextKeys = await probe(target, keysTowards);
  for (let presses = 0; presses < PRESSES_MAX; presses++) {
    const keys = await nextKeys();
    if (keys.length === 0) return;
    for (const key of keys) await target.page().keyboard.press(key);
  }
  throw new Error(`The keyboard does not reach ${target}.`);
}

export function keyboard(page: Page): InputDevice {
  return {
    async press(control) {
      await expect(control).toBeEnabled();
      await reach(control);
      // The arrow keys have selected a row or an entry of a tree already.
      const needsKey = await control.evaluate((element) => element === document.activeElement);
      expect(await control.evaluate(takesPointer), `a pointer can press ${control} too`).toBe(true);
      if (needsKey) await page.keyboard.press('Space');
    },
    enter: reach,
    async choose(select, label) {
      await reach(select);
      const distance = await select.evaluate(
        ({ options, selectedIndex }: HTMLSelectElement, wanted) =>
          [...options].findIndex(({ text }) => text === wanted) - selectedIndex,
        label,
      );
      for (let left = Math.abs(distance); left > 0; left--)
        await page.keyboard.press(distance > 0 ? 'ArrowDown' : 'ArrowUp');
      await expect(select.locator('option:checked')).toHaveText(label);
    },
  };
}
