/**
 * Form and field definitions for dialogs. All values are strings: `1` or `0` for a switch, comma-separated items for
 * a list.
 */

import { splitList } from '#simulator/settings/values.ts';
import type { LabelText } from './labels.ts';

export type Values = Readonly<Record<string, string>>;

export interface Option {
  readonly value: string;
  readonly label: string;
  /** A row of a grid: one text for each of the field's `columns`. */
  readonly cells?: readonly string[];
  /** The option is listed to match the real dialog, but cannot be chosen. */
  readonly isNotSimulated?: boolean;
}

interface FieldBase {
  readonly name: string;
  readonly label: string;
  /** Its value until the user enters one. */
  readonly initial: string;
  readonly isRequired?: boolean;
  /** Returns Proxmox VE's error message for an invalid value. Not called for an empty one. */
  readonly validate?: (value: string) => string | undefined;
  /** Greyed out by another field's value, as in Proxmox VE. It keeps `initial`. */
  readonly isDisabled?: boolean;
  /** Shown only to match the real dialog. It keeps `initial`. */
  readonly isNotSimulated?: boolean;
  /** Shown only while "Advanced" is ticked. */
  readonly isAdvanced?: boolean;
  /** While the field is empty, it is replaced by an "Add" button that sets this value. */
  readonly whenAdded?: string | undefined;
  /** A short text beside the field. */
  readonly hint?: string | undefined;
  /** The index of its tab. Default: the first. */
  readonly tab?: number;
  /**
   * The dialog column that holds the field, by default the left one. If no field is on the right, the dialog has a
   * single column.
   */
  readonly column?: 'right' | 'wide';
  /** The parameter that the command's errors name, if that is not `name`. */
  readonly parameter?: string;
}

export type Field = FieldBase &
  (
    | { readonly kind: 'text'; readonly placeholder?: string; readonly suggestions?: readonly Option[] }
    | { readonly kind: 'secret' | 'lines'; readonly placeholder?: string }
    | {
        readonly kind: 'number';
        readonly minimum: number;
        readonly maximum?: number;
        readonly hasDecimals?: boolean;
        readonly placeholder?: string;
      }
    | {
        readonly kind: 'choice' | 'radio';
        readonly options: readonly Option[];
        readonly placeholder?: string;
      }
    /** A drop-down in which several options can be ticked. */
    | { readonly kind: 'list'; readonly options: readonly Option[]; readonly placeholder?: string }
    /** A table with a tick box in each row. With `numberColumn`, an item may carry a number: `PMX1:2`. */
    | {
        readonly kind: 'grid';
        readonly columns: readonly string[];
        readonly options: readonly Option[];
        readonly numberColumn?: string;
      }
    | { readonly kind: 'switch' }
    /** Read-only text. */
    | { readonly kind: 'fact' }
  );

/** A message in a dialog. An error disables the submit button. */
export interface Note {
  readonly mark: 'info' | 'warning' | 'error';
  readonly text: string;
  readonly tab?: number;
}

export interface Form {
  readonly title: string;
  readonly question?: string;
  readonly tabs?: readonly string[];
  /** Whether the dialog has Back and Next buttons and is submitted on its last tab. */
  readonly isWizard?: boolean;
  readonly fields: readonly Field[];
  /** Widens the dialog and its label column. */
  readonly hasLongLabels?: boolean;
  /** A table of settings and their values on the last tab. */
  readonly summary?: readonly (readonly [string, string])[];
  readonly notes?: readonly Note[];
  /** The label of the submit button. */
  readonly submit: string;
  /** If set, the submit button copies this text instead of sending a request. */
  readonly copies?: string;
}

export function isEditable({ kind, isDisabled, isNotSimulated }: Field): boolean {
  return kind !== 'fact' && !isDisabled && !isNotSimulated;
}

export function optionsFor(names: readonly string[]): Option[] {
  return names.map((name) => ({ value: name, label: name }));
}

/**
 * Returns a field's normalised value: trims text, accepts a decimal comma and drops choices that are no longer
 * offered.
 */
export function fieldValue(field: Field, entered: Values): string {
  const value = isEditable(field) ? entered[field.name] : undefined;
  if (value === undefined) return field.initial;
  if (field.kind === 'secret') return value;
  if (field.kind === 'number') return value.trim().replace(',', '.');
  if (!('options' in field)) return value.trim();
  const isOffered = (item: string) => field.options.some((one) => one.value === item && !one.isNotSimulated);
  if (field.kind === 'choice' || field.kind === 'radio')
    return value === '' || isOffered(value) ? value : field.initial;
  const hasNumbers = field.kind === 'grid' && field.numberColumn !== undefined;
  return splitList(value)
    .filter((item) => isOffered(hasNumbers ? item.replace(/:[^:]*$/, '') : item))
    .join(',');
}

function numberProblem(
  field: Field & { kind: 'number' },
  value: string,
  text: LabelText,
): string | undefined {
  const { minimum, maximum, hasDecimals } = field;
  if (!(hasDecimals ? /^-?\d+(\.\d+)?$/ : /^-?\d+$/).test(value)) return text('invalidNumber', { value });
  if (Number(value) < minimum) return text('belowMinimum', { minimum });
  return maximum !== undefined && Number(value) > maximum ? text('aboveMaximum', { maximum }) : undefined;
}

export function validateField(field: Field, value: string, text: LabelText): string | undefined {
  if (!isEditable(field)) return undefined;
  if (value === '') return field.isRequired ? text('required') : undefined;
  return (field.kind === 'number' ? numberProblem(field, value, text) : undefined) ?? field.validate?.(value);
}
