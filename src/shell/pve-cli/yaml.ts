/** Formats plain data as YAML, in the style of Perl's YAML::XS. */
import type { ApiObject, ApiValue } from '../api/schema.ts';

/** Matches strings that need quotes because they contain YAML syntax or would be parsed as another type. */
const NEEDS_QUOTES =
  /^$|^[\s&*!|>'"%@`{}[\],#?:-]|: |:$| #|\s$|^(?:true|false|null|~)$|^[-+.]?\d[\d_.eE+-]*$/i;

function scalar(value: string | number | boolean | null): string {
  if (value === null) return '~';
  if (typeof value !== 'string') return String(value);
  if (value.includes('\n')) return JSON.stringify(value);
  return NEEDS_QUOTES.test(value) ? `'${value.replaceAll("'", "''")}'` : value;
}

function isList(value: ApiValue): value is readonly ApiValue[] {
  return Array.isArray(value);
}

function entriesOf(value: ApiObject): [string, ApiValue][] {
  return Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/** Formats a value in block style. Returns undefined for scalars and empty collections, which are written inline. */
function block(value: ApiValue): string[] | undefined {
  if (value === undefined || value === null || typeof value !== 'object') return undefined;
  if (isList(value)) return value.length === 0 ? undefined : value.flatMap(item);
  const entries = entriesOf(value);
  if (entries.length === 0) return undefined;
  return entries.flatMap(([key, one]) => {
    const lines = block(one);
    if (lines === undefined) return [`${scalar(key)}: ${inline(one)}`];
    return [`${scalar(key)}:`, ...lines.map((line) => (isList(one) ? line : `  ${line}`))];
  });
}

function item(value: ApiValue): string[] {
  const lines = block(value);
  if (lines === undefined) return [`- ${inline(value)}`];
  return lines.map((line, at) => (at === 0 ? `- ${line}` : `  ${line}`));
}

function inline(value: ApiValue): string {
  if (value === undefined) return '~';
  if (value !== null && typeof value === 'object') return isList(value) ? '[]' : '{}';
  return scalar(value);
}

/** Formats a YAML document with sorted keys. */
export function yamlText(value: ApiValue): string {
  const lines = block(value);
  return lines === undefined ? `--- ${inline(value)}\n` : `---\n${lines.join('\n')}\n`;
}
