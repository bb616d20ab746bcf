/**
 * Describes a click path (the steps that perform a task in the web interface) as text, using the dialogs' own labels.
 */

import type { Step } from '#course/exercise/exercise.ts';
import { formatFault } from '#course/script/directives.ts';
import {
  type Action,
  type Click,
  COPIED,
  type Context,
  contextOf,
  fillForm,
} from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import { type Field, type Form, isEditable } from '#course/web-interface/form.ts';
import type { LabelText } from '#course/web-interface/labels.ts';
import { DATACENTER, kindOf, MENUS } from '#course/web-interface/menus.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import type { Lang } from '#i18n/language.ts';
import { clusterResources, type ResourceRow } from '#shell/api/resources.ts';
import type { ShellWorld } from '#shell/types.ts';
import { guestOption } from '#simulator/settings/guest-options.ts';
import { splitList } from '#simulator/settings/values.ts';
import { clusterViewTexts } from '../web-interface/texts.ts';
import { ARROW, type Crumb, type FieldGroup, type PathStep } from './step.ts';
import { clickPathTexts, type PathTexts } from './texts.ts';

/**
 * Builds the web interface's context for a click. A guest that the script has not created yet gets a placeholder row,
 * so that its dialogs can list their fields.
 */
function contextFor(click: Click, world: ShellWorld, lang: Lang): Context {
  const { host, resource } = click;
  const rows = clusterResources(world, host);
  const type = kindOf(resource);
  const isMissing = (type === 'qemu' || type === 'lxc') && !rows.some(({ id }) => id === resource);
  const placeholderRows: ResourceRow[] = isMissing
    ? [{ id: resource, type, vmid: Number(resource.split('/')[1]), node: host, status: 'running' }]
    : [];
  return contextOf({ world, host, text: clusterViewTexts(lang) }, click, [...rows, ...placeholderRows]);
}

/** The resource's label in the tree. */
export function resourceLabel({ selected, text }: Context, resource: string): string {
  const [, first = '', second = ''] = resource.split('/');
  const kind = kindOf(resource);
  if (kind === 'datacenter') return text('datacenter');
  if (kind === 'storage') return `${second} (${first})`;
  if (kind !== 'qemu' && kind !== 'lxc') return second || first;
  const name = selected && 'name' in selected ? selected.name : undefined;
  return name === undefined ? `${kind === 'qemu' ? 'VM' : 'CT'} ${first}` : `${first} (${name})`;
}

/**
 * The label of the clicked table row. A replication job's id is split into guest and job, as in the grid's two
 * columns, and a guest's option is named by its label.
 */
export function rowLabel(text: LabelText, { page, row = '' }: Click): string {
  const label = page === 'options' ? guestOption(row)?.label : undefined;
  if (label) return text(label);
  const [guest, job] = row.split('-');
  return page === 'replication' ? `${text('guest')} ${guest}, ${text('job')} ${job}` : row;
}

function crumbsOf(context: Context, click: Click, action: Action | undefined): Crumb[] {
  const { resource, page, row } = click;
  const parent = MENUS[kindOf(resource)].find(({ id }) => id === page)?.parent;
  const isInHeader = resource === DATACENTER && page === undefined && action !== undefined;
  return [
    ...(isInHeader ? [] : [{ label: resourceLabel(context, resource) }]),
    ...[parent, page].flatMap((id) => (id ? [{ label: context.text(`page.${id}`) }] : [])),
    ...(action?.section ? [{ label: context.text(action.section) }] : []),
    ...(row === undefined ? [] : [{ label: rowLabel(context.text, click), isRow: true }]),
    ...[action?.menu, action?.label].flatMap((label) => (label ? [{ label: context.text(label) }] : [])),
  ];
}

/**
 * Formats a field's value for display. An option that does not exist in the World yet (a node, a storage or a guest's
 * id) is shown as its raw value.
 */
function valueText(field: Field, value: string, text: PathTexts): string {
  if (value === COPIED) return text('paste');
  if (field.kind === 'switch') return text(value === '1' ? 'ticked' : 'unticked');
  if (!('options' in field)) return value || text('empty');
  const labelOf = (item: string) => field.options.find((option) => option.value === item)?.label;
  if (field.kind === 'choice' || field.kind === 'radio') return labelOf(value) ?? (value || text('empty'));
  const items = splitList(value).map((item) => {
    const [, name = item, number] = /^(.*):(\d+)$/.exec(item) ?? [];
    return field.kind === 'grid' && field.numberColumn !== undefined && number !== undefined
      ? `${labelOf(name) ?? name} (${field.numberColumn} ${number})`
      : (labelOf(item) ?? item);
  });
  return items.join(', ') || text('empty');
}

export function describeValue(field: Field, value: string, lang: Lang): string {
  return valueText(field, value, clickPathTexts(lang));
}

/**
 * Whether the value is the field's default and will still be when the learner gets to this click. Defaults taken from
 * the cluster's state may change until then. That applies to all fields of a dialog about an existing object, and to
 * suggestions in required fields, such as the first node or the next free id.
 */
function isFixedDefault({ resource, row }: Click, field: Field, value: string): boolean {
  const isAboutExisting = row !== undefined || ['qemu', 'lxc'].includes(kindOf(resource));
  const isSuggestion = field.isRequired === true && ('options' in field || field.validate !== undefined);
  return !isAboutExisting && !isSuggestion && value === field.initial;
}

/** Groups the entered fields by tab, with each tab's "Advanced" fields last. */
function groupsOf(form: Form, click: Click, context: Context, text: PathTexts): FieldGroup[] {
  const entered = form.fields.flatMap((field) => {
    const value = click.values?.[field.name];
    return value === undefined || !isEditable(field) || isFixedDefault(click, field, value)
      ? []
      : [{ field, label: field.label, value: valueText(field, value, text) }];
  });
  return (form.tabs ?? [undefined]).flatMap((tab, index) =>
    [false, true].flatMap((isAdvanced) => {
      const fields = entered
        .filter(({ field }) => (field.tab ?? 0) === index && (field.isAdvanced ?? false) === isAdvanced)
        .map(({ label, value }) => ({ label, value }));
      const isInView = tab === undefined || (index === 0 && !form.isWizard);
      const place = [...(isInView ? [] : [tab]), ...(isAdvanced ? [context.text('advanced')] : [])];
      return fields.length === 0 ? [] : [{ place, fields }];
    }),
  );
}

/** Builds the action's form with the click's values filled in, including values that this World does not offer yet. */
function formOf(action: Action | undefined, context: Context, { values = {} }: Click): Form | undefined {
  const resolvePasted = (value: string) =>
    value === COPIED ? (action?.copiedSample?.(context, values) ?? '') : value;
  const entered = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, resolvePasted(value)]),
  );
  const filled = action && fillForm(action, context, entered);
  return filled && action.form?.(context, { ...filled.values, ...entered });
}

/**
 * Describes one move of a click path. `world` may predate the guest or row that it refers to. Returns undefined for a
 * fault, a wait or a key press.
 */
export function describeMove(move: ClickPathMove, world: ShellWorld, lang: Lang): PathStep | undefined {
  if (move.kind === 'line') return undefined;
  const text = clickPathTexts(lang);
  if (move.kind === 'shell') {
    const command = { host: move.command.host, text: move.command.text };
    const crumbs = [{ label: text('shell') }];
    return { tab: undefined, crumbs, groups: [], command, note: text(`reason.${move.reason}`) };
  }
  const { click } = move;
  const context = contextFor(click, world, lang);
  const action = click.action === undefined ? undefined : findAction(click.action);
  const form = formOf(action, context, click);
  return {
    tab: click.resource === `node/${click.host}` ? undefined : text('on', { host: click.host }),
    crumbs: crumbsOf(context, click, action),
    groups: form ? groupsOf(form, click, context, text) : [],
    submit: form && (form.isWizard ? `${form.tabs?.at(-1)}${ARROW}${form.submit}` : form.submit),
    note: move.lacks && text(`lacks.${move.lacks}`),
  };
}

/**
 * Describes a whole click path, omitting any step that is identical to the one before it. A fault is listed by its
 * button in the task pane, unless the path has nothing else.
 */
export function describePath(
  moves: readonly ClickPathMove[],
  world: ShellWorld,
  lang: Lang,
  buttons: Step['buttons'] = [],
): PathStep[] {
  if (moves.every(({ kind }) => kind === 'line')) return [];
  const steps = moves.map((move): PathStep | undefined => {
    const cause = move.kind === 'line' && move.line.kind === 'fault' && formatFault(move.line.fault);
    const label = buttons.find(({ fault }) => formatFault(fault) === cause)?.label;
    if (label === undefined) return describeMove(move, world, lang);
    return { tab: clickPathTexts(lang)('inGuide'), crumbs: [{ label }], groups: [] };
  });
  const isRepeat = (at: number) => JSON.stringify(steps[at]) === JSON.stringify(steps[at - 1]);
  return steps.flatMap((step, at) => (step && !isRepeat(at) ? [step] : []));
}
