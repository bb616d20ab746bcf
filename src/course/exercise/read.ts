/** Parses one YAML file of an exercise within fixed limits, and maps paths in it to line numbers. */
import {
  type Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  Parser,
  parseDocument,
  visit,
} from 'yaml';
import { isObject } from '../base/json.ts';
import type { Path } from './problem.ts';
import { type YamlWarning, yamlWarnings } from './yaml-warnings.ts';

export const BYTES_MAX = 1_000_000;
const TOKENS_MAX = 50_000;
const DEPTH_MAX = 32;
const VALUES_MAX = 50_000;
const ALIASES_MAX = 200;

const TOO_DEEP = `The file is nested more than ${DEPTH_MAX} levels deep.`;
const TOO_MANY_ALIASES = 'The aliases of the file expand to too many values.';

const QUOTE = 'Put a text in quotes if it contains ": " or begins with a symbol such as a backtick.';

/** Advice to append to an error message, by the YAML parser's error code. */
const ADVICE: Readonly<Record<string, string>> = {
  BLOCK_AS_IMPLICIT_KEY: `${QUOTE} Otherwise check the indentation.`,
  BAD_SCALAR_START: QUOTE,
  BAD_ALIAS: QUOTE,
  TAG_RESOLVE_FAILED: QUOTE,
  UNEXPECTED_TOKEN: `${QUOTE} The quotes must enclose the whole text.`,
  BAD_DQ_ESCAPE: 'Put a text with a backslash in single quotes.',
  MULTILINE_IMPLICIT_KEY: "Check the indentation, and write '|' before a script of several lines.",
};

export class YamlError extends Error {
  readonly line: number;

  constructor(message: string, line = 1) {
    super(message);
    this.line = line;
  }
}

export interface YamlFile {
  readonly data: unknown;
  /** The YAML document with the author's comments, for editing. */
  readonly document: Document;
  readonly warnings: () => readonly YamlWarning[];
  /**
   * Returns the 1-based line of the path or of its nearest existing parent. `row` is an offset within a block scalar.
   */
  readonly lineOf: (path: Path, row?: number) => number;
}

/**
 * Rejects a file with too many tokens or too deep nesting. It runs before the document is built, which takes
 * quadratic time for many keys and recurses when nested.
 */
function checkShape(source: string): void {
  const lines = new LineCounter();
  const parser = new Parser(lines.addNewLine);
  let tokens = 0;
  for (const token of new Lexer().lex(source)) {
    Array.from(parser.next(token));
    const line = lines.lineStarts.length + 1;
    if (parser.stack.length > DEPTH_MAX + 2) throw new YamlError(TOO_DEEP, line);
    if (++tokens > TOKENS_MAX)
      throw new YamlError('The file has too many entries. Split it into several exercises.', line);
  }
}

/**
 * Rejects data that is too large or too deep once aliases are expanded. An alias may repeat a value any number of
 * times, or even contain itself.
 */
function checkExpansion(data: unknown): void {
  let level = [data];
  for (let depth = 0, count = 0; level.length > 0; depth++) {
    if (depth > DEPTH_MAX) throw new YamlError(TOO_DEEP);
    level = level.flatMap((value) => {
      const inner: unknown[] = isObject(value) || Array.isArray(value) ? Object.values(value) : [];
      count += inner.length;
      if (count > VALUES_MAX) throw new YamlError(TOO_MANY_ALIASES);
      return inner;
    });
  }
}

function offsetOf(
  node: unknown,
  [key, ...rest]: Path,
): { readonly offset: number; readonly isBlock: boolean } | undefined {
  const pair = isMap(node)
    ? node.items.find((item) => isScalar(item.key) && String(item.key.value) === String(key))
    : undefined;
  const child = isSeq(node) ? node.items[Number(key)] : pair?.value;
  const head = pair?.key ?? child;
  if (!isNode(head) || !head.range) return undefined;
  const isBlock = rest.length === 0 && isScalar(child) && child.type === 'BLOCK_LITERAL';
  return (rest.length > 0 && offsetOf(child, rest)) || { offset: head.range[0], isBlock };
}

/**
 * Removes artefacts of copying from a web page or a chat, such as a code fence and no-break spaces in the
 * indentation.
 */
function cleanPastedYaml(text: string): string {
  return text
    .replace(/^\ufeff+/, '')
    .replace(/\r+\n?/g, (ends) => '\n'.repeat(ends.endsWith('\n') ? 1 : ends.length))
    .replace(/^```\w* *$/gm, '')
    .replace(/^[ \u00a0]*(?:-[ \u00a0]+)?(?:[\w-]+:[ \u00a0]+)?/gm, (start) =>
      start.replaceAll('\u00a0', ' '),
    );
}

/**
 * Parses the YAML text.
 * @throws YamlError with the line number if the text is invalid or exceeds a limit.
 */
export function readYaml(text: string): YamlFile {
  if (text.length > BYTES_MAX) throw new YamlError('The file is larger than 1 MB.');
  const source = cleanPastedYaml(text);
  checkShape(source);
  const lineCounter = new LineCounter();
  const document = parseDocument(source, {
    lineCounter,
    prettyErrors: false,
    logLevel: 'error',
    resolveKnownTags: false,
  });
  const [error] = [...document.errors, ...document.warnings];
  if (error) {
    const message = error.code === 'MULTIPLE_DOCS' ? 'The file holds more than one document' : error.message;
    throw new YamlError(
      `This is not valid YAML: ${message}. ${ADVICE[error.code] ?? ''}`.trim(),
      lineCounter.linePos(error.pos[0]).line,
    );
  }
  const lineAt = (offset = 0) => lineCounter.linePos(offset).line;
  visit(document, {
    Alias(_, { source: name, range }) {
      if (!source.includes(`&${name}`))
        throw new YamlError(
          `This is not valid YAML: Unresolved alias *${name}. ${QUOTE}`,
          lineAt(range?.[0]),
        );
    },
    Scalar(_, { type, comment = '', range }) {
      if (type === 'PLAIN' && /^\d/.test(comment ?? ''))
        throw new YamlError(
          "YAML drops everything from ' #' on. Put the text in quotes.",
          lineAt(range?.[0]),
        );
    },
  });
  let data: unknown;
  try {
    data = document.toJS({ maxAliasCount: ALIASES_MAX });
  } catch (cause) {
    const message = cause instanceof Error ? cause.message : '';
    throw new YamlError(
      message.includes('Excessive alias') ? TOO_MANY_ALIASES : `This is not valid YAML: ${message}.`,
    );
  }
  checkExpansion(data);
  const lineOf = (path: Path, row?: number) => {
    const { offset = 0, isBlock = false } = offsetOf(document.contents, path) ?? {};
    return lineAt(offset) + (isBlock && row !== undefined ? row + 1 : 0);
  };
  return { data, document, lineOf, warnings: () => yamlWarnings(document, source, lineAt) };
}
