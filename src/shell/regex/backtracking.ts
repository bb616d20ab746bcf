/**
 * A backtracking regex engine for features that RE2 lacks (back-references, lookaround, `\K`). Unlike a native
 * RegExp, it charges each step to the work budget.
 */
import { Cursor } from '../language/cursor.ts';
import { COST, chargeWork, LimitExceeded } from '../limits.ts';
import { PatternFault } from './posix.ts';
import type { Regex } from './types.ts';

const TOO_COMPLEX = 'the regular expression needs too many steps';
/**
 * The maximum recursion depth. It is far below the stack limit of any browser, so that all of them give the same
 * result.
 */
const DEPTH_MAX = 600;

const ATOM = /\[\^?\]?(?:\\.|[^\]\\])*\]|\\[pP]\{\w+\}|\\x[\da-fA-F]{2}|\\.|./suy;
const QUANTIFIER = /[*+?]|\{\d+(?:,\d*)?\}/y;
const BOUNDS: Readonly<Record<string, string>> = { '*': '0,', '+': '1,', '?': '0,1' };

interface State {
  readonly text: string;
  readonly groups: (string | undefined)[];
  start: number;
  depth: number;
}

/** Matches at a position and calls `next` with each possible end, until `next` accepts one. */
type Matcher = (state: State, at: number, next: (end: number) => boolean) => boolean;

function withStepLimit(matcher: Matcher): Matcher {
  return (state, at, next) => {
    chargeWork(COST.step, TOO_COMPLEX);
    if (++state.depth > DEPTH_MAX) throw new LimitExceeded(TOO_COMPLEX);
    const isMatch = matcher(state, at, next);
    state.depth--;
    return isMatch;
  };
}

function repeat(body: Matcher, min: number, max: number, isLazy: boolean): Matcher {
  return (state, from, next) => {
    const step = (at: number, count: number): boolean => {
      const more = () =>
        count < max && body(state, at, (end) => (end > at || count < min ? step(end, count + 1) : next(end)));
      if (count < min) return more();
      return isLazy ? next(at) || more() : more() || next(at);
    };
    return step(from, 0);
  };
}

/** Repeats without recursion. `body` must have at most one way to match. */
function repeatSimple(body: Matcher, min: number, max: number, isLazy: boolean): Matcher {
  return (state, from, next) => {
    const ends = [from];
    for (let at = from; ends.length <= max; at = ends.at(-1) ?? at) {
      if (!body(state, at, (end) => (end > at || ends.length <= min) && ends.push(end) > 0)) break;
    }
    return (isLazy ? ends.slice(min) : ends.slice(min).reverse()).some(next);
  };
}

function capture(body: Matcher, index: number): Matcher {
  return (state, at, next) =>
    body(state, at, (end) => {
      const before = state.groups[index];
      state.groups[index] = state.text.slice(at, end);
      if (next(end)) return true;
      state.groups[index] = before;
      return false;
    });
}

function lookaround(body: Matcher, kind: string): Matcher {
  const isBehind = (state: State, at: number) => {
    for (let from = at; from >= 0; from--) if (body(state, from, (end) => end === at)) return true;
    return false;
  };
  return (state, at, next) =>
    (kind.includes('<') ? isBehind(state, at) : body(state, at, () => true)) === kind.endsWith('=') &&
    next(at);
}

function backReference(index: number, ignoreCase: boolean): Matcher {
  return ({ text, groups }, at, next) => {
    const wanted = groups[index];
    if (wanted === undefined) return false;
    chargeWork(wanted.length, TOO_COMPLEX);
    const found = text.slice(at, at + wanted.length);
    return (
      (ignoreCase ? found.toLowerCase() === wanted.toLowerCase() : found === wanted) &&
      next(at + wanted.length)
    );
  };
}

const resetStart: Matcher = (state, at, next) => {
  const { start } = state;
  state.start = at;
  if (next(at)) return true;
  state.start = start;
  return false;
};

/** Creates the matcher for one character, class or anchor, which a native RegExp matches in constant time. */
function single(source: string, ignoreCase: boolean): Matcher {
  const needsUnicode = /^\.|\\[pP]|[\u{10000}-\u{10ffff}]/u.test(source);
  const native = new RegExp(source, `sy${ignoreCase ? 'i' : ''}${needsUnicode ? 'u' : ''}`);
  return ({ text }, at, next) => {
    native.lastIndex = at;
    return native.test(text) && next(native.lastIndex);
  };
}

function parse(source: string, ignoreCase: boolean): Matcher {
  const cursor = new Cursor(source);
  let groupCount = 0;

  function group(depth: number): Matcher {
    const kind = cursor.match(/\?(?::|<?[=!])/y);
    const index = kind === '' ? ++groupCount : 0;
    const body = alternatives(depth + 1);
    if (!cursor.accept(')')) throw new PatternFault('Unmatched ( or \\(');
    if (kind === '') return capture(body, index);
    return kind === '?:' ? body : lookaround(body, kind);
  }

  function atom(): Matcher {
    const text = cursor.match(ATOM);
    if (text === '\\K') return resetStart;
    if (!/^\\[1-9]$/.test(text)) return single(text, ignoreCase);
    if (Number(text[1]) > groupCount) throw new PatternFault('Invalid back reference');
    return backReference(Number(text[1]), ignoreCase);
  }

  function term(depth: number): Matcher {
    const isGroup = cursor.accept('(');
    const body = withStepLimit(isGroup ? group(depth) : atom());
    const quantifier = cursor.match(QUANTIFIER);
    if (quantifier === '') return body;
    const [min, max = min] = (BOUNDS[quantifier] ?? quantifier.slice(1, -1)).split(',');
    const most = max === '' ? Number.POSITIVE_INFINITY : Number(max);
    if (most < Number(min)) throw new PatternFault('Invalid content of \\{\\}');
    return withStepLimit((isGroup ? repeat : repeatSimple)(body, Number(min), most, cursor.accept('?')));
  }

  function sequence(depth: number): Matcher {
    const terms: Matcher[] = [];
    while (!cursor.isAtEnd && !'|)'.includes(cursor.peek())) terms.push(term(depth));
    return terms.reduceRight<Matcher>(
      (rest, first) => (state, at, next) => first(state, at, (end) => rest(state, end, next)),
      (_state, at, next) => next(at),
    );
  }

  function alternatives(depth: number): Matcher {
    if (depth > DEPTH_MAX) throw new LimitExceeded(TOO_COMPLEX);
    const ways = [sequence(depth)];
    while (cursor.accept('|')) ways.push(sequence(depth));
    return withStepLimit((state, at, next) => ways.some((way) => way(state, at, next)));
  }

  const matcher = alternatives(0);
  if (!cursor.isAtEnd) throw new PatternFault('Unmatched ) or \\)');
  return matcher;
}

/**
 * Compiles a pattern in Perl syntax for the backtracking engine.
 * @throws PatternFault or SyntaxError if the source is invalid.
 */
export function backtrackingRegex(source: string, ignoreCase: boolean): Regex {
  const matcher = parse(source, ignoreCase);
  const search: Regex['search'] = (text) => (from) => {
    let end = 0;
    const accept = (at: number) => {
      end = at;
      return true;
    };
    for (let start = from; start <= text.length; start++) {
      const state: State = { text, groups: [], start, depth: 0 };
      if (!matcher(state, start, accept)) continue;
      state.groups[0] = text.slice(state.start, end);
      return { start: state.start, end, groups: Array.from(state.groups, (group) => group ?? '') };
    }
    return undefined;
  };
  return { search, test: (text) => search(text)(0) !== undefined };
}
