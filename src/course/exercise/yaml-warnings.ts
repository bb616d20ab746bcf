/**
 * Warns about valid YAML that probably does not mean what its author intended. These are never errors, because
 * released files contain such YAML.
 */
import { type Document, isPair, isScalar, type Scalar, visit, type YAMLSeq } from 'yaml';

export const WARNING_MESSAGES = {
  comment: "YAML drops everything from ' #' on. Put the text in quotes, or the comment on a line above it.",
  comma:
    "YAML splits a list in brackets at each comma. Put each text in quotes, or on its own line after '- '.",
  folded: "YAML joins the lines of this script. Write '|' before a script of several lines.",
  changed:
    'YAML reads a number, a backslash or a leading symbol here as syntax. Put the text in single quotes.',
} as const;

export interface YamlWarning {
  readonly cause: keyof typeof WARNING_MESSAGES;
  readonly line: number;
}

const SCRIPT_KEYS = ['setup', 'solution', 'verify', 'script', 'run'];
const keysOf = (path: readonly unknown[]) => path.filter(isPair).map(({ key }) => String(key));
const lineCount = (text: string) => Math.max(1, text.split('\n').filter((line) => line.trim() !== '').length);
const isPlain = (node: unknown): node is Scalar => isScalar(node) && node.type === 'PLAIN';

/**
 * Whether a list in brackets splits a sentence at a comma. A comma between two whole sentences is taken as an
 * intended separator.
 */
function splitsSentence({ flow, items }: YAMLSeq): boolean {
  const isCut = (item: unknown, at: number) =>
    isPlain(item) && isPlain(items[at + 1]) && !/[.!?],\p{Lu}/u.test(`${item.source},${items[at + 1]}`);
  return flow === true && items.some(isCut);
}

/**
 * Whether YAML has altered a text by reading part of it as syntax. `aliases` holds the anchors in use; any other
 * anchor is really a first word that begins with '&'.
 */
function isAlteredByYaml(
  { value, source, anchor, tag, type }: Scalar,
  aliases: ReadonlySet<string>,
): boolean {
  if (tag === '!' || (anchor !== undefined && !aliases.has(anchor))) return true;
  if (typeof value === 'number') return String(value) !== source;
  // A line break is a usual escape, except in code or after a drive letter.
  const isEscaped = (part: string, at: number) => (at % 2 ? /\p{Cc}/u : /[^\P{Cc}\n]|\b[A-Z]:\n/u).test(part);
  return type === 'QUOTE_DOUBLE' && String(value).split('`').some(isEscaped);
}

export function yamlWarnings(
  document: Document,
  source: string,
  lineAt: (offset: number) => number,
): readonly YamlWarning[] {
  const warnings: YamlWarning[] = [];
  const warn = (cause: YamlWarning['cause'], offset = 0) =>
    void warnings.push({ cause, line: lineAt(offset) });
  // A file without `format` is a language file, which holds only texts.
  const isText = (keys: readonly string[]) => keys[0] === 'texts' || !document.has('format');
  const aliases = new Set<string>();
  visit(document, { Alias: (_, alias) => void aliases.add(alias.source) });
  visit(document, {
    Seq(_, list, path) {
      if (isText(keysOf(path)) && splitsSentence(list)) warn('comma', list.range?.[0]);
    },
    Scalar(role, node, path) {
      if (role === 'key' || !node.range) return;
      const [start, end] = node.range;
      const keys = keysOf(path);
      const isScript =
        !isText(keys) && (SCRIPT_KEYS.includes(keys.at(-1) ?? '') || keys[0] === 'earlierSetups');
      // A comment after a setting, as in `release: 9.2 # or 8.4`, is normal.
      if (isPlain(node) && node.comment && (isText(keys) || isScript || /^\S/.test(node.comment)))
        warn('comment', end);
      if (isText(keys) && isAlteredByYaml(node, aliases)) warn('changed', start);
      if (!isScript) return;
      const headerLines = node.type?.startsWith('BLOCK') ? 1 : 0;
      if (lineCount(source.slice(start, end)) - headerLines > lineCount(String(node.value)))
        warn('folded', start);
    },
  });
  return warnings;
}
