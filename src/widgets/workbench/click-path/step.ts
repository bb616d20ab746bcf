/**
 * Types for one step of a click path (the instructions for a task in the web interface), as plain data in the
 * reader's language.
 */

/** The separator between two clicks. Its non-breaking space allows a line break only after the arrow. */
export const ARROW = '\u00a0→ ';

/** One element to click, such as a tree item, a menu entry or a button. */
export interface Crumb {
  readonly label: string;
  /** Whether it is a table row. Hints that show only the location omit rows. */
  readonly isRow?: boolean;
}

export interface FieldGroup {
  /** The labels to click to reveal the fields: the dialog's tab and "Advanced", where needed. */
  readonly place: readonly string[];
  readonly fields: readonly { readonly label: string; readonly value: string }[];
}

export interface PathStep {
  /**
   * A prefix that names the node whose browser tab to use, such as "On PMX2:". Undefined if the first crumb is that
   * node.
   */
  readonly tab: string | undefined;
  readonly crumbs: readonly Crumb[];
  readonly groups: readonly FieldGroup[];
  /** The label of the dialog's submit button. For a wizard, it is preceded by the name of the last tab. */
  readonly submit?: string | undefined;
  /** The command to type, for a Shell step. */
  readonly command?: { readonly host: string; readonly text: string };
  /** Explains why the step needs the Shell, or what the page does not show. */
  readonly note?: string | undefined;
}
