/** Applies a gesture to the state of the simulated browser. Used for user input, "Do it for me" and the demo. */
import { proxyFailure } from '#shell/api/proxy.ts';
import { findRequest, nextRequestNumber, requestError } from '#shell/requests.ts';
import type { Request, ShellWorld } from '#shell/types.ts';
import { isReachedByClients } from '#simulator/guests/client-reach.ts';
import { isMounted } from '#simulator/pmxcfs/cluster-status.ts';
import {
  type Action,
  type Context,
  contextOf,
  type FilledForm,
  fillForm,
  isEnabled,
  type Viewer,
} from './action.ts';
import { findAction } from './actions/index.ts';
import { type Browser, type Gesture, type NodeTab, type OpenDialog, tabOf, withTab } from './browser.ts';
import type { Field, Values } from './form.ts';
import type { LabelText } from './labels.ts';
import { kindOf } from './menus.ts';

export function isWebInterfaceUp(world: ShellWorld, host: string): boolean {
  return (
    world.os[host]?.units.pveproxy?.active === 'active' &&
    isMounted(world, host) &&
    isReachedByClients(world, host)
  );
}

export interface ShownDialog {
  readonly action: Action;
  readonly context: Context;
  /** The dialog's form with its current values. Undefined for a read-only window. */
  readonly filled: FilledForm | undefined;
}

export function readDialog(viewer: Viewer, dialog: OpenDialog): ShownDialog | undefined {
  const action = findAction(dialog.action);
  if (!action) return undefined;
  const context = contextOf(viewer, dialog);
  return { action, context, filled: fillForm(action, context, dialog.entered) };
}

interface Change {
  readonly tab: Partial<NodeTab>;
  readonly request?: Request;
  readonly copied?: string;
}

function send(action: Action, context: Context, values: Values): Change {
  const request = action.request?.(context, values);
  if (!request) return { tab: { dialog: undefined } };
  const error = proxyFailure(context.world, context.host, request.host);
  if (error !== undefined) return { tab: { error } };
  return { request, tab: { sent: { number: nextRequestNumber(context.world), action: action.id } } };
}

function pressButton(viewer: Viewer, { resource, row }: NodeTab, id: string): Change {
  const action = findAction(id);
  const context = contextOf(viewer, { resource, row });
  if (!action || !isEnabled(action, context)) return { tab: {} };
  if (action.request && !action.form) return send(action, context, {});
  return { tab: { dialog: { action: id, resource, row, entered: {}, tab: 0, isAdvanced: false } } };
}

/** Switches the dialog to the field's tab, so that its message is in view. */
function withFieldInView(dialog: OpenDialog, field: Field | undefined): OpenDialog {
  if (!field) return dialog;
  return { ...dialog, tab: field.tab ?? 0, isAdvanced: dialog.isAdvanced || field.isAdvanced === true };
}

function submit(viewer: Viewer, { dialog, sent }: NodeTab): Change {
  const shown = dialog && readDialog(viewer, dialog);
  if (!dialog || !shown?.filled || sent) return { tab: {} };
  const { form, values, problems, isValid } = shown.filled;
  if (form.copies !== undefined) return { tab: {}, copied: form.copies };
  const goesOn = form.isWizard === true && dialog.tab < (form.tabs?.length ?? 0) - 1;
  const invalid = form.fields.find(({ name, tab = 0 }) => name in problems && (!goesOn || tab <= dialog.tab));
  if (invalid || (!goesOn && !isValid))
    return { tab: { dialog: { ...withFieldInView(dialog, invalid), isChecked: true } } };
  if (goesOn) return { tab: { dialog: { ...dialog, tab: dialog.tab + 1, isChecked: false } } };
  return send(shown.action, shown.context, values);
}

function closeTask({ world }: Viewer, { retry, dialog }: NodeTab): Change {
  const hasFailed = retry && findRequest(world, retry.number)?.exitCode;
  return { tab: { task: undefined, retry: undefined, dialog: hasFailed ? retry.dialog : dialog } };
}

function changeOf(viewer: Viewer, tab: NodeTab, gesture: Exclude<Gesture, { kind: 'tab' }>): Change {
  const { dialog } = tab;
  const inDialog = (change: Partial<OpenDialog>): Change => ({
    tab: { dialog: dialog && { ...dialog, ...change } },
  });
  switch (gesture.kind) {
    case 'view':
      return { tab: { view: gesture.view } };
    case 'tree':
      return { tab: gesture.resource === tab.resource ? {} : { resource: gesture.resource, row: undefined } };
    case 'page':
      return { tab: { pages: { ...tab.pages, [kindOf(tab.resource)]: gesture.page }, row: undefined } };
    case 'row':
      return { tab: { row: gesture.row } };
    case 'menu':
      return { tab: { menu: gesture.menu } };
    case 'task':
      return { tab: { task: gesture.upid } };
    case 'button':
      return pressButton(viewer, tab, gesture.action);
    case 'dialog-tab':
      return inDialog({ tab: gesture.tab });
    case 'advanced':
      return inDialog({ isAdvanced: !dialog?.isAdvanced });
    case 'field':
      return inDialog({
        entered: { ...dialog?.entered, [gesture.name]: gesture.value },
        refusals: undefined,
      });
    case 'submit':
      return submit(viewer, tab);
    case 'close':
      if (tab.error !== undefined) return { tab: { error: undefined } };
      return tab.task === undefined
        ? { tab: { dialog: undefined, sent: undefined } }
        : closeTask(viewer, tab);
  }
}

/**
 * Returns the browser's state after a gesture, and any request that it sends. The caller applies that as a
 * `shell.request` input.
 */
export function press(
  browser: Browser,
  gesture: Gesture,
  world: ShellWorld,
  text: LabelText,
): { readonly browser: Browser; readonly request?: Request | undefined } {
  if (gesture.kind === 'tab') return { browser: { ...browser, front: gesture.host } };
  const host = browser.front;
  if (host === undefined || !isWebInterfaceUp(world, host)) return { browser };
  const { tab, request, copied } = changeOf({ world, host, text }, tabOf(browser, host), gesture);
  const next = withTab(browser, host, { menu: undefined, ...tab });
  return { browser: copied === undefined ? next : { ...next, copied }, request };
}

/** Assigns the lines of "400 Parameter verification failed." to their fields. */
function withFieldErrors(viewer: Viewer, dialog: OpenDialog, error: string): OpenDialog | undefined {
  const fields = readDialog(viewer, dialog)?.filled?.form.fields ?? [];
  if (fields.length === 0) return undefined;
  const lines = error.split('\n');
  const atFields = fields.flatMap((field) => {
    const prefix = `${field.parameter ?? field.name}: `;
    const line = lines.find((one) => one.startsWith(prefix));
    return line === undefined ? [] : [{ field, message: line.slice(prefix.length) }];
  });
  const general = atFields.length > 0 ? (lines[0] ?? '') : error;
  const refusals = {
    ...Object.fromEntries(atFields.map(({ field, message }) => [field.name, message])),
    '': general,
  };
  return { ...withFieldInView(dialog, atFields[0]?.field), refusals };
}

/** Saves the entered values, except passwords, for a retry. Undefined for a confirmation without fields. */
function savedForRetry(viewer: Viewer, number: number, dialog: OpenDialog | undefined): NodeTab['retry'] {
  const fields = (dialog && readDialog(viewer, dialog)?.filled?.form.fields) ?? [];
  if (!dialog || fields.length === 0) return undefined;
  const isSecret = (name: string) => fields.some((field) => field.name === name && field.kind === 'secret');
  const entered = Object.entries(dialog.entered).filter(([name]) => !isSecret(name));
  return { number, dialog: { ...dialog, entered: Object.fromEntries(entered) } };
}

function responseChange(viewer: Viewer, { sent, dialog }: NodeTab): Partial<NodeTab> | undefined {
  const { world, host } = viewer;
  if (!isWebInterfaceUp(world, host)) return sent && { sent: undefined, dialog: undefined };
  const request = sent && findRequest(world, sent.number);
  if (!sent || !request || (request.upid === undefined && request.exitCode === undefined)) return undefined;
  const done = { sent: undefined, dialog: undefined };
  const error = requestError(world, request);
  if (request.upid !== undefined) {
    const showsTask = findAction(sent.action)?.showsTask || error !== undefined;
    return showsTask
      ? { ...done, task: request.upid, retry: savedForRetry(viewer, sent.number, dialog) }
      : done;
  }
  if (error === undefined) return done;
  const reopened = dialog && withFieldErrors(viewer, dialog, error);
  return reopened ? { ...done, dialog: reopened } : { ...done, error };
}

/** Closes the dialogs whose requests were accepted, and shows the errors of the others. Returns `browser` itself if nothing changes. */
export function withResponses(browser: Browser, world: ShellWorld, text: LabelText): Browser {
  return Object.entries(browser.tabs).reduce((result, [host, tab]) => {
    const change = tab.sent && responseChange({ world, host, text }, tab);
    return change ? withTab(result, host, change) : result;
  }, browser);
}
