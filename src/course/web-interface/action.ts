/**
 * An action defines a button of the web interface: its dialog, the command it runs, and how to map that command back
 * to clicks.
 */
import { clusterResources, type ResourceRow } from '#shell/api/resources.ts';
import type { Request, ShellWorld } from '#shell/types.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import type { ParsedCommand } from './command-line.ts';
import { type Field, type Form, fieldValue, type Values, validateField } from './form.ts';
import type { Label, LabelText } from './labels.ts';
import type { PageId } from './menus.ts';

/** The World, the node whose interface is open, and the labels in the user's language. */
export interface Viewer {
  readonly world: ShellWorld;
  readonly host: string;
  readonly text: LabelText;
}

/** The object that a button acts on: a resource in the tree, and the selected row of its page. */
export interface Target {
  readonly resource: string;
  readonly row?: string | undefined;
}

export interface Context extends Viewer {
  readonly resources: readonly ResourceRow[];
  /** The resource selected in the tree. Undefined for the datacenter and for folders. */
  readonly selected: ResourceRow | undefined;
  /** The node of the selected resource, or else `host`. */
  readonly node: string;
  readonly row: string | undefined;
}

/** One step of a click path: a page, and optionally a button on it with the values for its dialog. */
export interface Click extends Target {
  /** The node whose browser tab is used. */
  readonly host: string;
  /** The page to open. Absent for a button in the header or the title bar. */
  readonly page?: PageId | undefined;
  readonly action?: string | undefined;
  /** The values to enter in the dialog. Other fields keep their defaults. */
  readonly values?: Values | undefined;
}

/** Placeholder for the text that an earlier click has copied. */
export const COPIED = '\u0000copied';

/** A button. With neither `form` nor `request`, it opens a read-only window. */
export interface Action {
  readonly id: string;
  readonly label: Label;
  /** The drop-down menu that contains this action. */
  readonly menu?: Label;
  /** The title of the button's table, if the page has several or the label alone is ambiguous. */
  readonly section?: Label;
  readonly needsRow?: boolean;
  /** Whether the task viewer opens when the request starts a task. */
  readonly showsTask?: boolean;
  readonly isEnabled?: (context: Context) => boolean;
  /**
   * Builds the dialog from the values entered so far, which may lack fields. Without a form, the request is sent at
   * once.
   */
  readonly form?: (context: Context, values: Values) => Form;
  /** Builds the request to send. `values` has every field of the form. */
  readonly request?: (context: Context, values: Values) => Request;
  /**
   * Returns the clicks equivalent to a command, or undefined if it belongs to another action or has an option without
   * a field. The World may be from before earlier commands of the script, so only its hosts and releases can be
   * relied on.
   */
  readonly recognize?: (command: ParsedCommand, world: ShellWorld) => readonly Click[] | undefined;
  /**
   * Returns sample text to use for `COPIED` when a click path is described, for dialogs whose further fields appear
   * only after pasting.
   */
  readonly copiedSample?: (context: Context, values: Values) => string;
  /** Whether the request joins commands with `&&`, all of which `recognize` reads. */
  readonly readsChain?: boolean;
  /**
   * The id of another action that this request includes. A click path omits that action if it follows on the same
   * node.
   */
  readonly alsoDoes?: string;
}

export function contextOf(
  viewer: Viewer,
  { resource, row }: Target,
  resources: readonly ResourceRow[] = clusterResources(viewer.world, viewer.host),
): Context {
  const selected = resources.find(({ id }) => id === resource);
  const node = selected && 'node' in selected ? selected.node : viewer.host;
  return { world: viewer.world, host: viewer.host, text: viewer.text, resources, selected, node, row };
}

/** Whether the host runs this release or a newer one. */
export function isAtLeast({ world, host }: Pick<Viewer, 'world' | 'host'>, release: string): boolean {
  return isPveAtLeast(world.os[host], release);
}

export function isEnabled(action: Action, context: Context): boolean {
  return (!action.needsRow || context.row !== undefined) && (action.isEnabled?.(context) ?? true);
}

/** Creates a yes/no confirmation dialog. */
export function confirmation({ text }: Viewer, question: string): Form {
  return { title: text('confirm'), question, fields: [], submit: text('yes') };
}

/** Creates the field in which the user repeats the id of what is to be destroyed. */
export function confirmIdField(text: LabelText, id: string): Field {
  const label = `${text('confirmId')} (${id})`;
  const validate = (value: string) => (value === id ? undefined : label);
  return { kind: 'text', name: 'confirm', label, initial: '', isRequired: true, validate };
}

export interface FilledForm {
  readonly form: Form;
  readonly values: Values;
  /** Validation messages by field name. */
  readonly problems: Values;
  readonly isValid: boolean;
}

/** Maximum passes for resolving defaults, which may depend on other fields' defaults. */
const DEFAULT_ROUNDS = 4;

/** The action's dialog with what the user has entered; undefined if it has none. */
export function fillForm(action: Action, context: Context, entered: Values): FilledForm | undefined {
  if (!action.form) return undefined;
  const read = ({ fields }: Form): Values =>
    Object.fromEntries(fields.map((field) => [field.name, fieldValue(field, entered)]));
  let form = action.form(context, entered);
  let values = read(form);
  for (let round = 0; round < DEFAULT_ROUNDS; round++) {
    const before = JSON.stringify(values);
    form = action.form(context, values);
    values = read(form);
    if (JSON.stringify(values) === before) break;
  }
  const problems = form.fields.flatMap((field) => {
    const problem = validateField(field, values[field.name] ?? '', context.text);
    return problem === undefined ? [] : [[field.name, problem] as const];
  });
  const isValid = problems.length === 0 && !form.notes?.some(({ mark }) => mark === 'error');
  return { form, values, problems: Object.fromEntries(problems), isValid };
}
