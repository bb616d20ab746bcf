/**
 * Compiles a user's regular expression. Uses RE2, which matches in linear time, where possible, and the backtracking
 * engine otherwise.
 */
import { RE2JS, RE2JSException } from 're2js';
import { COST, chargeWork, currentBudget, LimitExceeded } from '../limits.ts';
import { backtrackingRegex } from './backtracking.ts';
import { PatternFault, toPerlSyntax } from './posix.ts';
import type { CompileRegex, Dialect, Regex, RegexOptions } from './types.ts';

const PATTERN_MAX = 10_000;
/**
 * The maximum estimated pattern size after RE2 has unrolled counted repetitions. Beyond it, compiling alone would
 * take too long.
 */
const UNROLLED_MAX = 50_000;
const COMPILE_COST = 5000;
/**
 * The RE2 program size up to which matching costs less of the work budget. Larger programs may not fit the cache of
 * the fast automaton.
 */
const SMALL_PROGRAM = 100;

function suitsRe2(source: string): boolean {
  const hasBackReference = source.match(/\\./gs)?.some((escaped) => /[1-9]/.test(escaped));
  const counts = (source.match(/(?<=[{,])\d+(?=[,}])/g) ?? []).map((count) => Math.max(1, Number(count)));
  const repetitions = Math.min(
    1000,
    counts.reduce((product, count) => product * count, 1),
  );
  return !hasBackReference && source.length * repetitions <= UNROLLED_MAX;
}

function linearRegex(source: string, dialect: Dialect, { ignoreCase, word }: RegexOptions): Regex {
  const flags =
    (dialect === 'perl' ? 0 : RE2JS.LONGEST_MATCH | RE2JS.DOTALL) |
    (ignoreCase ? RE2JS.CASE_INSENSITIVE : 0) |
    (word ? RE2JS.LOOKBEHINDS : 0);
  // RE2 has no lookahead, so the word is a group of its own.
  const compiled = RE2JS.compile(word ? `(?<!\\w)(${source})(?:\\W|$)` : source, flags);
  const whole = word ? 1 : 0;
  const size = compiled.programSize();
  const perCharacter = size > SMALL_PROGRAM || word ? size * 20 : size;
  // Patterns such as `a*b|a` read to the end of the text for each match.
  const mayRescan = /[*+{]/.test(source) && /[|?]|\)[*+{]|\*.+\*/.test(source);
  chargeWork(size * COST.line);
  return {
    test(text) {
      chargeWork(text.length * perCharacter);
      return compiled.test(text);
    },
    search(text) {
      chargeWork(text.length * size * 20);
      const matcher = compiled.matcher(text);
      return (from) => {
        chargeWork(COST.word + (mayRescan ? (text.length - from) * 2 * COST.scannedCharacter : 0));
        if (!matcher.find(from)) return undefined;
        const length = compiled.groupCount() + 1 - whole;
        const groups = Array.from({ length }, (_, index) => matcher.group(whole + index) ?? '');
        return { start: matcher.start(whole), end: matcher.end(whole), groups };
      };
    },
  };
}

function chooseEngine(source: string, dialect: Dialect, options: RegexOptions): Regex {
  try {
    if (suitsRe2(source)) return linearRegex(source, dialect, options);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
  }
  return backtrackingRegex(
    options.word ? `(?<!\\w)(?:${source})(?!\\w)` : source,
    options.ignoreCase ?? false,
  );
}

const compile: CompileRegex = (pattern, dialect, options = {}) => {
  if (pattern.length > PATTERN_MAX)
    throw new LimitExceeded(`a pattern of more than ${PATTERN_MAX} characters`);
  chargeWork((pattern.length + 10) * COMPILE_COST);
  try {
    const source = toPerlSyntax(pattern, dialect);
    return chooseEngine(options.line ? `^(?:${source})$` : source, dialect, options);
  } catch (error) {
    if (error instanceof PatternFault) return error.message;
    if (error instanceof SyntaxError) return 'Invalid preceding regular expression';
    throw error;
  }
};

const caches = new WeakMap<object, Map<string, Regex | string>>();

/**
 * Compiles a pattern, or returns an error message if it is invalid. Results are cached per work budget, because awk
 * and shell loops use the same pattern for every line.
 */
export const compileRegex: CompileRegex = (...args) => {
  const budget = currentBudget();
  const cache = caches.get(budget) ?? new Map<string, Regex | string>();
  const key = JSON.stringify(args);
  const compiled = cache.get(key) ?? compile(...args);
  caches.set(budget, cache.set(key, compiled));
  return compiled;
};
