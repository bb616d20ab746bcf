/** The building blocks of the web interface's pages: tables, tiles, logs, messages and toolbar buttons. */
import type { Action, Context } from '#course/web-interface/action.ts';
import type { Label } from '#course/web-interface/labels.ts';
import type { PageId, ResourceKind } from '#course/web-interface/menus.ts';
import type { Mark } from './marks.ts';

/** A button shown only to match the real interface. It is marked as not simulated. */
interface DisabledTool {
  readonly label: string;
  /** The drop-down menu that contains it. */
  readonly menu?: Label;
}

/** A toolbar button. Tools with the same `menu` share one drop-down, at the position of the first. */
export type Tool = Action | DisabledTool;

export interface Value {
  readonly text: string;
  readonly mark?: Mark;
  /** What screen readers say instead of a bare sign. */
  readonly label?: string;
  /** A fraction from 0 to 1, drawn as a bar. */
  readonly share?: number;
}

export type Cell = string | Value;

export interface Row {
  /** The row's id, unique on its page. Actions receive the selected row's id as `context.row`. */
  readonly id: string;
  /** Indents the first cell, for a tree such as a pool's devices. */
  readonly level?: number;
  /** The id of the task whose viewer opens on a double click or Enter. */
  readonly upid?: string;
  readonly cells: readonly Cell[];
}

/** A table; without a head each row is a name and its value. */
export interface Table {
  readonly kind: 'table';
  readonly title: string;
  readonly head?: readonly string[];
  readonly rows: readonly Row[];
  readonly tools?: readonly Tool[];
  /** Whether `tools` belong to the whole page. They then stand above the title, the last one at the far end. */
  readonly hasPageToolbar?: boolean;
  /** Replaces `tools` while a row is selected, for buttons that differ from row to row. */
  readonly rowTools?: (context: Context) => readonly Tool[];
  /** The action that a double click on a row triggers. */
  readonly open?: Action;
  /** Uses the title only as the accessible name, as for a grid that fills its page. */
  readonly hidesTitle?: boolean;
  /** The indices of the columns to hide on a phone. */
  readonly minor?: readonly number[];
}

interface Count {
  readonly mark: Mark;
  readonly label: string;
  readonly count: number;
}

/** One tile of a summary: a large status icon with text, counts by state, or a usage bar. */
export interface Tile {
  readonly title: string;
  readonly mark?: Mark;
  readonly text?: string;
  readonly counts?: readonly Count[];
  readonly share?: number;
}

export interface Tiles {
  readonly kind: 'tiles';
  readonly title: string;
  readonly tiles: readonly Tile[];
}

/** Lines in a monospace font that scroll to the end automatically. */
export interface Log {
  readonly kind: 'log';
  readonly title: string;
  readonly lines: readonly string[];
}

/** A sentence in place of a page, such as "Replication needs at least two nodes". */
export interface Message {
  readonly kind: 'message';
  readonly title: string;
  /** Buttons below the sentence. */
  readonly tools?: readonly Tool[];
  readonly mark?: Mark;
}

export type Part = Table | Tiles | Log | Message;

export interface WindowContent {
  readonly title: string;
  readonly parts: readonly Part[];
}

type ByKind<T> = Partial<Readonly<Record<ResourceKind, T>>>;

/** The pages and buttons of one feature area. A menu entry without a page in any area is not simulated. */
export interface Area {
  readonly pages: ByKind<Partial<Readonly<Record<PageId, (context: Context) => readonly Part[]>>>>;
  /** The content of read-only windows, by action id. */
  readonly windows?: Readonly<Record<string, (context: Context) => WindowContent>>;
  /** They are drawn once, so they must always be enabled. */
  readonly headerTools?: readonly Tool[];
  readonly titleTools?: ByKind<(context: Context) => readonly Tool[]>;
  /** The tree's context menu, in groups. */
  readonly contextMenus?: ByKind<(context: Context) => readonly (readonly Tool[])[]>;
}

/** A table of names and their values. */
export function factsTable(title: string, facts: readonly (readonly [string, Cell])[]): Table {
  return { kind: 'table', title, rows: facts.map(([name, value]) => ({ id: name, cells: [name, value] })) };
}
