/** The state of the simulated browser, as plain data: one tab for each node's web interface. */
import type { Target } from './action.ts';
import type { Values } from './form.ts';
import type { PageId, ResourceKind } from './menus.ts';

export type TreeView = 'server' | 'folder' | 'storage' | 'pool' | 'tag';

/** The dialog or window of an action. */
export interface OpenDialog extends Target {
  readonly action: string;
  readonly entered: Values;
  readonly tab: number;
  readonly isAdvanced: boolean;
  /** The user has tried to submit, so empty required fields are marked too. */
  readonly isChecked?: boolean;
  /** Error messages of the last request, by field name. The key `''` holds errors that belong to no field. */
  readonly refusals?: Values | undefined;
}

export interface NodeTab extends Target {
  readonly view?: TreeView;
  /** The page last opened for each kind of resource, which Proxmox VE also remembers. */
  readonly pages: Partial<Readonly<Record<ResourceKind, PageId>>>;
  /** The open drop-down button. */
  readonly menu?: string | undefined;
  readonly dialog?: OpenDialog | undefined;
  /** The request that has not been answered yet. */
  readonly sent?: { readonly number: number; readonly action: string } | undefined;
  /** The task whose viewer is open. */
  readonly task?: string | undefined;
  /** The dialog that started the open task. It reopens if the task fails. */
  readonly retry?: { readonly number: number; readonly dialog: OpenDialog } | undefined;
  /** The text of an error window. */
  readonly error?: string | undefined;
}

export interface Browser {
  /** The node whose tab is in front; undefined while the terminal or the cluster picture is shown instead. */
  readonly front?: string | undefined;
  readonly tabs: Readonly<Record<string, NodeTab>>;
  readonly copied?: string;
}

export const NEW_BROWSER: Browser = { tabs: {} };

export function tabOf({ tabs }: Browser, host: string): NodeTab {
  return tabs[host] ?? { resource: 'datacenter', pages: {} };
}

export function withTab(browser: Browser, host: string, change: Partial<NodeTab>): Browser {
  return { ...browser, tabs: { ...browser.tabs, [host]: { ...tabOf(browser, host), ...change } } };
}

/** One click or field entry. All kinds except `tab` apply to the tab in front. */
export type Gesture =
  | { readonly kind: 'tab'; readonly host: string }
  | { readonly kind: 'view'; readonly view: TreeView }
  | { readonly kind: 'tree'; readonly resource: string }
  | { readonly kind: 'page'; readonly page: PageId }
  | { readonly kind: 'row'; readonly row: string }
  /** Opens a drop-down button, or closes the open one. */
  | { readonly kind: 'menu'; readonly menu: string | undefined }
  | { readonly kind: 'button'; readonly action: string }
  | { readonly kind: 'task'; readonly upid: string }
  | { readonly kind: 'dialog-tab'; readonly tab: number }
  | { readonly kind: 'advanced' }
  | { readonly kind: 'field'; readonly name: string; readonly value: string }
  /** Presses the dialog's main button, which in a wizard is Next until the last tab. */
  | { readonly kind: 'submit' }
  /** Closes the topmost window. */
  | { readonly kind: 'close' };

/** The `data-control` of the element that takes this gesture. */
export function controlOf(gesture: Gesture): string {
  if (gesture.kind === 'field') return `field:${gesture.name}`;
  const { kind, ...subject } = gesture;
  return [kind, ...Object.values(subject)].join(':');
}
