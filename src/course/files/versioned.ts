/** Reads and writes JSON files that begin with their format and version. */
import type * as z from 'zod/mini';
import { isObject, isShallow, parseJson } from '../base/json.ts';
import { FILE_KINDS, type FileKind, type FileProblem } from './problem.ts';

const DEPTH_MAX = 40;

export interface FileFormat {
  readonly format: keyof typeof FILE_KINDS;
  /** The version that is written. Earlier ones are read too. */
  readonly version: number;
  readonly bytesMax: number;
}

/** The kind that a text names in its `format` field, as JSON or YAML, even if the rest is damaged. */
export function declaredFileKind(text: string): FileKind | undefined {
  const named = /\bformat["']?\s*:\s*["']?(quorate-[a-z-]+)/.exec(text)?.[1];
  return Object.entries(FILE_KINDS).find(([format]) => format === named)?.[1];
}

/** Matches a JSON string, or a space that JSON does not allow between values, such as a non-breaking one. */
const STRING_OR_ODD_SPACE = /("[^"\\]*(?:\\.[^"\\]*)*"?)|[^\S \t\r\n]|\u200b/g;

/** Undoes what a chat or mail program does to JSON: a Markdown code fence around it, and other spaces between its values. */
export function cleanJson(text: string): string {
  const unfenced = text.trim().replace(/^```\w*\s(.*)```$/s, '$1');
  return unfenced.replace(STRING_OR_ODD_SPACE, (_, string?: string) => string ?? ' ');
}

/** Parses the JSON and checks its size, format and version. The caller validates the remaining fields. */
export function readVersioned(
  text: string,
  { format, version: newest, bytesMax }: FileFormat,
): { readonly data: Readonly<Record<string, unknown>>; readonly version: number } | FileProblem {
  if (text.length > bytesMax) return { problem: 'too-large', bytesMax };
  if (text.trim() === '') return { problem: 'empty' };
  const data = parseJson(cleanJson(text));
  const found = declaredFileKind(
    isObject(data) && typeof data.format === 'string' ? `format: ${data.format}` : text,
  );
  if (found === undefined) return { problem: 'foreign' };
  if (found !== FILE_KINDS[format]) return { problem: 'other-kind', found };
  if (!isObject(data) || data.format !== format || !isShallow(data, DEPTH_MAX)) return { problem: 'damaged' };
  const { version } = data;
  if (typeof version !== 'number' || !Number.isInteger(version) || version < 1)
    return { problem: 'invalid', field: 'version' };
  return version > newest ? { problem: 'newer' } : { data, version };
}

/** Names the first field that a schema has refused. */
function fieldProblem([issue]: readonly z.core.$ZodIssue[]): FileProblem {
  const field = issue?.path.join('.') ?? '';
  return issue?.code === 'too_big'
    ? { problem: 'over-limit', field, limit: Number(issue.maximum) }
    : { problem: 'invalid', field };
}

export function parseFields<Fields>(schema: z.ZodMiniType<Fields>, data: unknown): Fields | FileProblem {
  const parsed = schema.safeParse(data);
  return parsed.success ? parsed.data : fieldProblem(parsed.error.issues);
}

/** Returns a copy with all strings in Unicode NFC, because some editors and file services store umlauts decomposed. */
export function normalizeUnicode(data: object): unknown {
  return JSON.parse(JSON.stringify(data), (_, value: unknown) =>
    typeof value === 'string' ? value.normalize('NFC') : value,
  );
}

export function writeVersioned({ format, version }: FileFormat, data: object): string {
  return JSON.stringify({ format, version, ...data });
}
