/** Finds and parses one JSON or YAML document in pasted lines. API responses are a flat object or a list of them. */
import { isObject } from '#course/base/json.ts';
import type { Line } from '../line.ts';

/**
 * One object of a document, with every value as text. The keys of a nested object are joined with a dot, and the
 * entries of a list with line breaks.
 */
export type Row = ReadonlyMap<string, string>;

export interface Document {
  readonly count: number;
  /** The document's objects; absent if it cannot be parsed. */
  readonly rows?: readonly Row[];
  readonly isList?: boolean;
  /** Whether the document ends with a closing bracket, which proves that it is complete. Block-style YAML has none. */
  readonly isClosed?: boolean;
  /** The line number at which incomplete JSON ends. */
  readonly cutAt?: number;
}

const JSON_START = /^(?:\[ ?(?:[{\]]|$)|\{ ?(?:"|$))/;
const JSON_LINE = /^(?:[\][{}",:\d-]|true|false|null)/;
const YAML_ENTRY = /^(- )?([a-z][\w.-]*):(?: (.*))?$/i;

function textOf(value: unknown): string | undefined {
  if (typeof value === 'boolean') return value ? '1' : '0';
  return typeof value === 'string' || typeof value === 'number' ? String(value) : undefined;
}

function rowOf(object: Record<string, unknown>): Row {
  const row = new Map<string, string>();
  const add = (key: string, value: unknown) => {
    const entries = Array.isArray(value)
      ? value.map((each) => [each].flat().map(textOf).join(' '))
      : undefined;
    const text = entries?.join('\n') ?? textOf(value);
    if (text !== undefined) row.set(key, text);
  };
  for (const [key, value] of Object.entries(object)) {
    if (isObject(value)) for (const [inner, each] of Object.entries(value)) add(`${key}.${inner}`, each);
    else add(key, value);
  }
  return row;
}

function parseJson(text: string): Pick<Document, 'rows' | 'isList'> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return {};
  }
  // Over HTTP, the response is wrapped in `data`.
  if (isObject(value) && value.data instanceof Object) value = value.data;
  const objects = Array.isArray(value) ? value : [value];
  return objects.every(isObject) ? { rows: objects.map(rowOf), isList: Array.isArray(value) } : {};
}

function jsonAt(lines: readonly Line[], at: number): Document {
  const parts: string[] = [];
  let [depth, isInString, isEscaped] = [0, false, false];
  for (let line = lines[at]; line && line.command === undefined; line = lines[at + parts.length]) {
    // A terminal may have wrapped a long line, even within a string.
    if (!isInString && !JSON_LINE.test(line.text) && !/^[.e\d]/i.test(line.text)) break;
    const text = line.whole ?? line.text;
    parts.push(text);
    for (let place = 0; place < text.length; place++) {
      const character = text[place];
      if (character === '"' && !isEscaped) isInString = !isInString;
      else if (!isInString && (character === '[' || character === '{')) depth++;
      else if (!isInString && (character === ']' || character === '}')) depth--;
      isEscaped = character === '\\' && !isEscaped;
    }
    if (depth <= 0) return { count: parts.length, isClosed: true, ...parseJson(parts.join('')) };
  }
  return { count: Math.max(parts.length, 1), cutAt: lines[at + parts.length - 1]?.number };
}

function yamlScalar(text: string): string {
  return /^(['"]).*\1$/.test(text) ? text.slice(1, -1) : text;
}

/** Parses the YAML that `pvesh` prints after its `---` line. */
function yamlAt(lines: readonly Line[], at: number): Document | undefined {
  const first = lines[at + 1];
  if (!first || !YAML_ENTRY.test(first.text)) return undefined;
  const isList = first.text.startsWith('- ');
  const keyIndent = first.indent + (isList ? 2 : 0);
  const rows = isList ? [] : [new Map<string, string>()];
  let [count, parent] = [1, ''];
  for (let line: Line | undefined = first; line && line.command === undefined; line = lines[at + ++count]) {
    const [, dash, key, value] = YAML_ENTRY.exec(line.text) ?? [];
    const isItem = isList && dash !== undefined && line.indent <= first.indent;
    if (isItem) rows.push(new Map());
    const row = rows.at(-1);
    if (line.indent > keyIndent) {
      if (key !== undefined) row?.set(`${parent}.${key}`, yamlScalar(value ?? ''));
    } else if (key !== undefined && (isItem || !dash)) {
      parent = key;
      if (value !== undefined && value !== '~') row?.set(key, yamlScalar(value));
    } else if (line.text.startsWith('- ')) {
      // In a list of lists, a single dash continues the inner list.
      row?.set(parent, `${row.get(parent) ?? ''}\n${yamlScalar(line.text.replace(/^(?:- )+/, ''))}`);
    } else break;
  }
  return { count, rows, isList };
}

export function documentAt(lines: readonly Line[], { text }: Line, at: number): Document | undefined {
  if (JSON_START.test(text)) return jsonAt(lines, at);
  if (text === '--- []') return { count: 1, rows: [], isList: true, isClosed: true };
  return text === '---' ? yamlAt(lines, at) : undefined;
}
