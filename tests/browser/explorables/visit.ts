/** How `every-explorable.spec.ts` operates an explorable. Its other states are tested in `tests/unit/widgets/explorables/`. */
import type { Locator } from '@playwright/test';

type Action = (widget: Locator) => Promise<unknown>;

interface State {
  /** The actions that lead here from the state before. */
  readonly by: readonly Action[];
  readonly says: string | RegExp;
  /** Set it if the state has markup that the first lacks. axe always scans the first. */
  readonly isScanned?: boolean;
}

export interface Visit {
  /** The language of the actions and texts. Defaults to English. */
  readonly lang?: 'de';
  /** Opens the embed page as it is. Otherwise it imitates a lesson, which takes twice as long to load and scan. */
  readonly isEmbedded?: boolean;
  /** The address of an explorable without an embed page. */
  readonly address?: string;
  /** In a lesson, question and result must fit a laptop's screen, unless this is set. */
  readonly isTall?: boolean;
  readonly states: readonly State[];
}

export const pressFirst =
  (name: string | RegExp): Action =>
  (widget) =>
    widget.getByRole('button', { name }).first().press('Enter');

export const key =
  (role: 'slider' | 'radio' | 'checkbox', name: string | RegExp, pressed = 'Space'): Action =>
  (widget) =>
    widget.getByRole(role, { name }).first().press(pressed);

export const write =
  (name: string | RegExp, text: string): Action =>
  (widget) =>
    widget.getByRole('textbox', { name }).first().fill(text);

export const choose =
  (label: string, value: string): Action =>
  (widget) =>
    widget.getByRole('combobox', { name: label }).selectOption(value);

export const showMore = pressFirst(/^(More controls|Weitere Einstellungen)$/);

/** Opens a link with these settings. */
export const link =
  (settings: string): Action =>
  (widget) =>
    widget.evaluate(({ id }, fields) => location.assign(`#${id}?${id}=${fields}`), settings);

/** A visit with one state, in the layout of a lesson. */
export const inLesson = (by: readonly Action[], says: string | RegExp): Visit => ({ states: [{ by, says }] });

/** A visit with one state, in the layout of an embed page. */
export const embedded = (by: readonly Action[], says: string | RegExp): Visit => ({
  ...inLesson(by, says),
  isEmbedded: true,
});
