/**
 * Assigns a comparison kind to each word of recorded ZFS output. The kind, such as a size or a duration, determines
 * how far the simulator's word may differ. It follows from the command, the column headings and the tables in
 * `normalise-zfs.ts`.
 */
import { IOSTAT_COLUMNS, JSON_KINDS, PROPERTY_KINDS, PROSE_RULES, STATUS_COLUMNS } from '../normalise-zfs.ts';
import { AS_JSON } from './json-lines.ts';
import { type ComparisonKind, isSameWord, parseSize, type RowContext } from './kinds.ts';
import {
  EXACT,
  maskTimestamps,
  type RecordedLine,
  stripAffixes,
  type Word,
  type WordRule,
  wordsOf,
} from './words.ts';

const KINDS: ReadonlySet<string> = new Set(
  PROSE_RULES.flatMap(({ lines }) => lines.flatMap((line) => line.match(/(?<=\{)[a-z-]+(?=\})/g) ?? [])),
);

function isKind(text: string): text is ComparisonKind {
  return KINDS.has(text);
}

/**
 * Parses a word of a line template: `{speed},` is a speed followed by a comma, and a word without braces is a
 * literal.
 */
function templateWord(text: string): WordRule | string {
  const [, before = '', kind = '', after = ''] = /^(.*?)\{([a-z-]+)\}(.*)$/.exec(text) ?? [];
  return isKind(kind) ? { kind, before, after } : text;
}

interface Template {
  readonly indent: string;
  readonly words: readonly (WordRule | string)[];
}

/**
 * The parsed line templates. They apply if the command matches `command` and the whole output matches `beside`, where
 * that is set.
 */
const TEMPLATES = PROSE_RULES.map(({ command, output: beside, lines }) => ({
  command,
  beside,
  templates: lines.map(
    (line): Template => ({
      indent: /^\s*/.exec(line)?.[0] ?? '',
      words: line.trim().split(/\s+/).map(templateWord),
    }),
  ),
}));

const NO_ROW: RowContext = { name: '' };

function fits(template: Template, text: string, words: readonly Word[]): boolean {
  if (template.words.length !== words.length || !text.startsWith(template.indent)) return false;
  return template.words.every((expected, at) => {
    const word = words[at]?.text ?? '';
    if (typeof expected === 'string') return expected === word;
    const bareWord = stripAffixes(word, expected);
    return (
      bareWord !== undefined &&
      (expected.kind === 'exact' || isSameWord(expected.kind, bareWord, bareWord, NO_ROW))
    );
  });
}

function classifyProse(command: string, output: string, text: string): RecordedLine {
  const words = wordsOf(text);
  const template = TEMPLATES.filter(
    (rule) => rule.command.test(command) && (rule.beside?.test(output) ?? true),
  )
    .flatMap((rule) => rule.templates)
    .find((candidate) => fits(candidate, text, words));
  const wordRules = template?.words.map((word) => (typeof word === 'string' ? EXACT : word)) ?? [];
  return { text, words, rules: wordRules, row: NO_ROW };
}

function kindOf(column: string, table: Readonly<Record<string, ComparisonKind>>): ComparisonKind {
  return Object.hasOwn(table, column) ? (table[column] ?? 'exact') : 'exact';
}

interface Columns {
  readonly names: readonly string[];
  readonly kinds: Readonly<Record<string, ComparisonKind>>;
  /** The index of the table in the output. Absent for tab-separated columns. */
  readonly table?: number;
}

function classifyRow(text: string, { names, kinds, table }: Columns): RecordedLine {
  const words = wordsOf(text);
  const cell = (name: string) => words[names.indexOf(name)]?.text;
  const property = cell('property');
  const size = parseSize(cell('size') ?? '');
  const wordRules = words.map((_word, at): WordRule => {
    const name = names[at] ?? '';
    const kind = kindOf(name === 'value' && property !== undefined ? property : name, kinds);
    return { kind, before: '', after: '' };
  });
  const rowContext = {
    name: cell('name') ?? words[0]?.text ?? '',
    ...(size ? { sizeBytes: size.bytes } : {}),
  };
  return { text, words, rules: wordRules, row: rowContext, ...(table === undefined ? {} : { table }) };
}

const DEFAULT_COLUMNS: Readonly<Record<string, string>> = {
  'zpool list': 'name,size,alloc,free,ckpoint,expandsz,frag,cap,dedup,health,altroot',
  'zfs list': 'name,used,avail,refer,mountpoint',
  'zfs get': 'name,property,value,source',
  'zpool get': 'name,property,value,source',
};

/** The columns of an output without headings: those given with `-o`, or the command's defaults. */
function columnsWithoutHeadings(command: string): string[] {
  const [program = '', verb = '', ...words] = command.split(/\s+/);
  const after = words.findIndex((word) => /^-[a-zA-Z]*o$/.test(word));
  const listed = after < 0 ? DEFAULT_COLUMNS[`${program} ${verb}`] : words[after + 1];
  if (listed === 'value') {
    const property = words.slice(after + 2).find((word) => !word.startsWith('-'));
    return [property ?? ''];
  }
  return listed?.split(',') ?? [];
}

const LISTING = /^(?:zpool|zfs) (?:list|get|userspace|groupspace)\b/;
const WITHOUT_HEADINGS = / -[a-zA-Z]*H/;
const HEADING = /^(?:NAME|PROPERTY|TYPE|Filesystem)\b/;
const DF_COLUMNS = { ...PROPERTY_KINDS, size: 'pool-size' } as const;

function classifyListing(command: string, lines: readonly string[]): RecordedLine[] {
  if (WITHOUT_HEADINGS.test(command)) {
    const columns = { names: columnsWithoutHeadings(command), kinds: PROPERTY_KINDS };
    return lines.map((text) => classifyRow(text, columns));
  }
  const names = wordsOf(lines[0] ?? '').map((word) => word.text.toLowerCase());
  const kinds = command.startsWith('df') ? DF_COLUMNS : PROPERTY_KINDS;
  return lines.map((text, at) => classifyRow(text, { names: at === 0 ? [] : names, kinds, table: 0 }));
}

/**
 * Classifies the output of `zpool status` or `zpool import`, whose tables begin after `config:` and end with an empty
 * line.
 */
function classifyStatus(command: string, output: string, lines: readonly string[]): RecordedLine[] {
  let names: readonly string[] = [];
  let table = 0;
  let isTable = false;
  return lines.map((text, at) => {
    if (lines[at - 2] === 'config:') isTable = true;
    if (isTable && text === '') {
      isTable = false;
      table += 1;
    }
    if (!isTable) return classifyProse(command, output, text);
    const isHeading = /^\tNAME +STATE/.test(text);
    if (isHeading) names = wordsOf(text).map((word) => word.text);
    return classifyRow(text, { names: isHeading ? [] : names, kinds: STATUS_COLUMNS, table });
  });
}

function classifyIostat(lines: readonly string[]): RecordedLine[] {
  const names = wordsOf(lines.find((line) => /^pool +alloc/.test(line)) ?? '').map((word) => word.text);
  return lines.map((text) =>
    classifyRow(text, {
      names: /^\S+ .*\d/.test(text) || /^ +\S+ .*\d/.test(text) ? names : [],
      kinds: IOSTAT_COLUMNS,
      table: 0,
    }),
  );
}

/**
 * Classifies a line of flattened JSON from `jsonLines`: a path such as `.datasets.tank.properties.used.value`, then
 * the value.
 */
function classifyJsonLine(text: string): RecordedLine {
  const words = wordsOf(text);
  const keys = (words[0]?.text ?? '').split('.');
  const last = keys.at(-1) ?? '';
  const isProperty = last === 'value' && keys.at(-3) === 'properties';
  const kind = isProperty ? kindOf(keys.at(-2) ?? '', PROPERTY_KINDS) : kindOf(last, JSON_KINDS);
  const quote = words[1]?.text.startsWith('"') ? '"' : '';
  const name = /\.(?:datasets|pools)\.([^.]+)/.exec(text)?.[1] ?? '';
  return { text, words, rules: [EXACT, { kind, before: quote, after: quote }], row: { name } };
}

/** Splits a recorded output into lines and classifies their words. */
export function classifyOutput(command: string, output: string): RecordedLine[] {
  if (command.endsWith(AS_JSON)) return output.split('\n').map(classifyJsonLine);
  const lines = maskTimestamps(output).split('\n');
  const [first = ''] = lines;
  if (/^zpool (status|import)\b/.test(command)) return classifyStatus(command, output, lines);
  if (/^zpool iostat\b/.test(command) && /capacity/.test(first)) return classifyIostat(lines);
  const hasHeadings = HEADING.test(first);
  const isListing =
    LISTING.test(command) && !command.includes('|') && (hasHeadings || WITHOUT_HEADINGS.test(command));
  if (isListing || (/^df\b/.test(command) && hasHeadings)) return classifyListing(command, lines);
  return lines.map((text) => classifyProse(command, output, text));
}
