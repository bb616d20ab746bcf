/** awk's built-in functions. */

import { COST, chargeWork } from '../../../limits.ts';
import { replaceMatches } from '../../../regex/matches.ts';
import type { Regex } from '../../../regex/types.ts';
import { formatPrintf } from '../../printf.ts';
import { GnuError } from '../gnu.ts';
import type { AwkExpression } from './syntax.ts';
import { type AwkValue, toNumber, toText } from './values.ts';

/** The interpreter operations that built-in functions need. */
export interface AwkRuntime {
  evaluate(expression: AwkExpression): AwkValue;
  store(target: AwkExpression, value: AwkValue): void;
  text(name: string): string;
  array(name: string): Map<string, AwkValue>;
  set(name: string, value: AwkValue): void;
  split(text: string, separator: string): string[];
  patternOf(expression: AwkExpression): Regex;
}

const RECORD: AwkExpression = { kind: 'field', index: { kind: 'number', value: 0 } };

function substitute(runtime: AwkRuntime, args: readonly AwkExpression[], isGlobal: boolean): number {
  const [pattern, replacement, target = RECORD] = args;
  if (!pattern || !replacement) return 0;
  const text = toText(runtime.evaluate(target));
  const template = toText(runtime.evaluate(replacement));
  let count = 0;
  const replace = ([found = '']: readonly string[]) => {
    count++;
    return template.replace(/\\&|&/g, (mark) => (mark === '&' ? found : '&'));
  };
  const result = replaceMatches(runtime.patternOf(pattern), text, replace, isGlobal ? undefined : 1);
  if (count > 0) runtime.store(target, result);
  return count;
}

function splitInto(runtime: AwkRuntime, [text, array, separator]: readonly AwkExpression[]): number {
  if (!text || array?.kind !== 'variable') return 0;
  const own =
    separator?.kind === 'regexp'
      ? separator.text
      : separator
        ? toText(runtime.evaluate(separator))
        : runtime.text('FS');
  const parts = runtime.split(toText(runtime.evaluate(text)), own);
  const target = runtime.array(array.name);
  target.clear();
  for (const [index, part] of parts.entries()) target.set(String(index + 1), { input: part });
  return parts.length;
}

function substring(runtime: AwkRuntime, [text, start, length]: readonly AwkExpression[]): string {
  if (!text) return '';
  const value = toText(runtime.evaluate(text));
  const from = Math.round(start ? toNumber(runtime.evaluate(start)) : 1);
  const end = length ? from + Math.round(toNumber(runtime.evaluate(length))) : Number.POSITIVE_INFINITY;
  return value.slice(Math.max(0, from - 1), Math.max(0, end - 1));
}

function length(runtime: AwkRuntime, [of]: readonly AwkExpression[]): number {
  if (of?.kind === 'variable' && runtime.array(of.name).size > 0) return runtime.array(of.name).size;
  return toText(runtime.evaluate(of ?? RECORD)).length;
}

/** Calls a built-in function. Throws awk's error if the name is unknown. */
export function callFunction(runtime: AwkRuntime, name: string, args: readonly AwkExpression[]): AwkValue {
  const text = (index: number) => {
    const value = toText(runtime.evaluate(args[index] ?? { kind: 'string', text: '' }));
    chargeWork(value.length * COST.pipedCharacter);
    return value;
  };
  switch (name) {
    case 'length':
      return length(runtime, args);
    case 'substr':
      return substring(runtime, args);
    case 'index':
      return text(0).indexOf(text(1)) + 1;
    case 'split':
      return splitInto(runtime, args);
    case 'sub':
    case 'gsub':
      return substitute(runtime, args, name === 'gsub');
    case 'match': {
      const found = args[1] ? runtime.patternOf(args[1]).search(text(0))(0) : null;
      runtime.set('RSTART', found ? found.start + 1 : 0);
      runtime.set('RLENGTH', found ? found.end - found.start : -1);
      return found ? found.start + 1 : 0;
    }
    case 'toupper':
      return text(0).toUpperCase();
    case 'tolower':
      return text(0).toLowerCase();
    case 'sprintf':
      return formatPrintf(
        text(0),
        args.slice(1).map((_, index) => text(index + 1)),
      ).text;
    case 'int':
      return Math.trunc(toNumber(runtime.evaluate(args[0] ?? { kind: 'number', value: 0 })));
    case 'sqrt':
      return Math.sqrt(toNumber(runtime.evaluate(args[0] ?? { kind: 'number', value: 0 })));
    default:
      throw new GnuError(`line 1: function ${name} never defined`, 2);
  }
}
