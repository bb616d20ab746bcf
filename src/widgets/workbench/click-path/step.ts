/** A step of a click path in the reader's language, as plain data. */

/** Between two clicks. A line breaks after it, never before. */
export const ARROW = '\u00a0→ ';

export interface Crumb {
  readonly label: string;
  /** A row of a table, which a mere hint leaves out. */
  readonly isRow?: boolean;
}

export interface FieldGroup {
  /** The dialog's tab and "Advanced", as far as they are needed to see the fields. */
  readonly place: readonly string[];
  readonly fields: readonly { readonly label: string; readonly value: string }[];
}

export interface PathStep {
  /** "On PMX2:". Absent if the first crumb is that node. */
  readonly tab: string | undefined;
  readonly crumbs: readonly Crumb[];
  readonly groups: readonly FieldGroup[];
  /** The dialog's final button, after a wizard's last tab. */
  readonly submit?: string | undefined;
  /** The command to type, for a Shell step. */
  readonly command?: string;
  /** Explains why the step needs the Shell, or what the page does not show. */
  readonly note?: string | undefined;
}
