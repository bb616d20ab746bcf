/** What panels are made of: pages with tiles and tables, and buttons with what they lead to. */
import type { Mark } from './marks.ts';

/** A line for the terminal of a host. */
interface LineOrder {
  readonly kind: 'line';
  readonly host: string;
  readonly line: string;
}

/** A window that asks first. */
interface AskOrder {
  readonly kind: 'ask';
  /** Where its line is typed. */
  readonly host: string;
  readonly form: Form;
}

/** The window with the log of a task. */
interface TaskOrder {
  readonly kind: 'task';
  readonly node: string;
  readonly upid: string;
}

/** What a button leads to. */
export type Order = LineOrder | AskOrder | TaskOrder;

/** A button; one above a table may be about the row that is chosen. Without an order it is grey. */
export interface Tool {
  readonly label: string;
  /** It is about the row that is chosen. */
  readonly needsRow?: true;
  readonly orderFor: (row?: string) => Order | undefined;
}

/** What a form's fields hold, by name; switches hold `1` or `0`. */
export type FormValues = Readonly<Record<string, string>>;

export interface Option {
  readonly value: string;
  readonly label: string;
}

interface FieldBase {
  readonly name: string;
  readonly label: string;
  readonly value: string;
  readonly isRequired?: boolean;
}

export type Field = FieldBase &
  (
    | { readonly kind: 'text' | 'secret'; readonly placeholder?: string; readonly pattern?: string }
    | { readonly kind: 'number'; readonly minimum: number; readonly maximum?: number }
    | { readonly kind: 'choice'; readonly options: readonly Option[] }
    | { readonly kind: 'switch' }
    /** To be read only. */
    | { readonly kind: 'fact' }
  );

/** Something to know before one goes on; an error keeps one from it. */
export interface Note {
  readonly mark: 'warning' | 'error';
  readonly text: string;
}

/** A window with fields; one that only tells something has nothing to submit. */
export interface Form {
  readonly title: string;
  readonly question?: string;
  readonly fields: readonly Field[];
  /** The word on its button. */
  readonly submit?: string;
  readonly notesFor?: (values: FormValues) => readonly Note[];
  /** The command, and the answers to what it asks. */
  readonly linesFor?: (values: FormValues) => readonly [string, ...string[]];
  /** Where it is typed, if that depends on a field. */
  readonly hostFor?: (values: FormValues) => string;
}

export interface Value {
  readonly text: string;
  readonly mark?: Mark;
  /** A part of a whole, 0 to 1: drawn as a bar. */
  readonly share?: number;
  /** Makes the cell a button. */
  readonly order?: Order;
}

export type Cell = string | Value;

export interface Row {
  /** What a tool is told when the row is chosen. */
  readonly id: string;
  readonly cells: readonly Cell[];
}

/** A table; without a head each row is a name and its value. */
export interface Table {
  readonly kind: 'table';
  readonly title: string;
  readonly head?: readonly string[];
  readonly rows: readonly Row[];
  readonly tools?: readonly Tool[];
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

export type Part = Table | Tiles;

/** An entry of the menu that a panel has; what is on it is put together only when it is open. */
export interface Page {
  readonly id: string;
  readonly title: string;
  /** Absent where this small version has only the name. */
  readonly parts?: () => readonly Part[];
}

/** An entry of the menu; one that leads nowhere is grey. */
export interface MenuEntry extends Option {
  readonly isOff: boolean;
}

export interface Panel {
  readonly title: string;
  readonly tools: readonly Tool[];
  readonly menu: readonly MenuEntry[];
  /** The entry of the menu that is open, and what is on it. */
  readonly open: string;
  readonly parts: readonly Part[];
}

/** A table of names and their values. */
export function factsTable(title: string, facts: readonly (readonly [string, Cell])[]): Table {
  return { kind: 'table', title, rows: facts.map(([name, value]) => ({ id: name, cells: [name, value] })) };
}
