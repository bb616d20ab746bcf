/** What panels are made of: pages with tiles and tables, and buttons with what they lead to. */
import type { Action, Context } from '../../../course/web-interface/action.ts';
import type { Label } from '../../../course/web-interface/labels.ts';
import type { PageId, ResourceKind } from '../../../course/web-interface/menus.ts';
import type { Mark } from './marks.ts';

/** A button that is there for the look of the real interface, and says that it is not simulated. */
interface DisabledTool {
  readonly label: string;
  /** The drop-down button that it is an entry of. */
  readonly menu?: Label;
}

/** Tools with the same `menu` share one drop-down button, at the place of the first. */
export type Tool = Action | DisabledTool;

export interface Value {
  readonly text: string;
  readonly mark?: Mark;
  /** A part of a whole, 0 to 1: drawn as a bar. */
  readonly share?: number;
}

export type Cell = string | Value;

export interface Row {
  /** Unique on its page. Actions get the selected one as `context.row`. */
  readonly id: string;
  /** Indents the first cell, for a tree such as a pool's devices. */
  readonly level?: number;
  /** A double click or Enter opens this task's viewer. */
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
  /** Replaces `tools` while a row is selected, for buttons that differ from row to row. */
  readonly rowTools?: (context: Context) => readonly Tool[];
  /** A double click on a row presses this button. */
  readonly open?: Action;
  /** The title is only the accessible name, as for a grid that fills its page. */
  readonly hidesTitle?: boolean;
  /** Columns by their numbers that a phone goes without. */
  readonly minor?: readonly number[];
}

interface Count {
  readonly mark: Mark;
  readonly label: string;
  readonly count: number;
}

/** One part of a summary: a big sign with its sentence, how many are in which state, or a part of a whole. */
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

/** Lines in a monospace font. It follows its end. */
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

/** What one subject adds to the interface. A menu entry that no area has a page for is not simulated. */
export interface Area {
  readonly pages: ByKind<Partial<Readonly<Record<PageId, (context: Context) => readonly Part[]>>>>;
  /** For the actions that only show something, by their ids. */
  readonly windows?: Readonly<Record<string, (context: Context) => WindowContent>>;
  readonly headerTools?: readonly Tool[];
  readonly titleTools?: ByKind<(context: Context) => readonly Tool[]>;
  /** The tree's context menu, in groups. */
  readonly contextMenus?: ByKind<(context: Context) => readonly (readonly Tool[])[]>;
}

/** A table of names and their values. */
export function factsTable(title: string, facts: readonly (readonly [string, Cell])[]): Table {
  return { kind: 'table', title, rows: facts.map(([name, value]) => ({ id: name, cells: [name, value] })) };
}
