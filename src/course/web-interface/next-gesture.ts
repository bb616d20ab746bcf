/** Finds the next gesture needed to get from the browser's current state to a given click. */
import type { ShellWorld } from '#shell/types.ts';
import { splitList } from '#simulator/settings/values.ts';
import { type Action, type Click, COPIED, type FilledForm } from './action.ts';
import { findAction } from './actions/index.ts';
import { type Browser, type Gesture, type NodeTab, type OpenDialog, tabOf } from './browser.ts';
import { type Field, fieldValue, isEditable } from './form.ts';
import type { LabelText } from './labels.ts';
import { kindOf } from './menus.ts';
import { readDialog } from './press.ts';

function navigation(
  tab: NodeTab,
  { resource, page, row }: Click,
  action: Action | undefined,
): Gesture | undefined {
  if (tab.resource !== resource) return { kind: 'tree', resource };
  if (page !== undefined && (tab.pages[kindOf(resource)] ?? 'summary') !== page)
    return { kind: 'page', page };
  if (row !== undefined && tab.row !== row) return { kind: 'row', row };
  if (!action) return undefined;
  if (action.menu !== undefined && tab.menu !== action.menu) return { kind: 'menu', menu: action.menu };
  return { kind: 'button', action: action.id };
}

function hasValue(field: Field, value: string, wanted: string): boolean {
  if (field.kind === 'list' || field.kind === 'grid')
    return splitList(value).sort().join() === splitList(wanted).sort().join();
  return value === ('options' in field ? wanted : fieldValue(field, { [field.name]: wanted }));
}

function inDialog(
  dialog: OpenDialog,
  { form, values }: FilledForm,
  wanted: Click['values'],
  copied = '',
): Gesture {
  const inOrder = [...form.fields].sort((a, b) => (a.tab ?? 0) - (b.tab ?? 0));
  for (const field of inOrder) {
    const { name, tab = 0 } = field;
    const value = wanted?.[name] === COPIED ? copied : wanted?.[name];
    if (value === undefined || !isEditable(field) || hasValue(field, values[name] ?? '', value)) continue;
    if (tab !== dialog.tab)
      return form.isWizard && tab > dialog.tab ? { kind: 'submit' } : { kind: 'dialog-tab', tab };
    return field.isAdvanced && !dialog.isAdvanced ? { kind: 'advanced' } : { kind: 'field', name, value };
  }
  return { kind: 'submit' };
}

/** Returns the next gesture towards the click, or undefined once its page or read-only window is in view. */
export function nextGesture(
  browser: Browser,
  click: Click,
  world: ShellWorld,
  text: LabelText,
): Gesture | undefined {
  const { host } = click;
  if (browser.front !== host) return { kind: 'tab', host };
  const tab = tabOf(browser, host);
  const { dialog } = tab;
  if (tab.error !== undefined || tab.task !== undefined) return { kind: 'close' };
  if (!dialog)
    return navigation(tab, click, click.action === undefined ? undefined : findAction(click.action));
  if (dialog.action !== click.action || (click.row !== undefined && dialog.row !== click.row))
    return { kind: 'close' };
  const filled = readDialog({ world, host, text }, dialog)?.filled;
  return filled && inDialog(dialog, filled, click.values, browser.copied);
}
