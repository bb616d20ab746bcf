/** Evaluates the file, string and number tests of `test`, `[` and `[[`. */

import { getVariable } from '../environment.ts';
import { type PathContext, statFile } from '../files.ts';
import { evaluate } from '../language/arithmetic.ts';
import { expandToField, expandToText } from '../language/expansion.ts';
import { ExpansionFault } from '../language/faults.ts';
import { textOf } from '../language/fields.ts';
import { matches } from '../language/patterns.ts';
import type { TestExpression } from '../language/syntax.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { Resume, Wait } from '../types.ts';
import { expansionContextOf } from './expansion-context.ts';
import { pathContextOf } from './path-context.ts';
import { matchRegex } from './regex-test.ts';
import type { Shell } from './shell.ts';

/** Evaluates a unary test such as `-f FILE` or `-z TEXT`. Returns undefined for an unknown operator. */
export function unaryTest(shell: Shell, operator: string, operand: string): boolean | undefined {
  switch (operator) {
    case '-z':
      return operand === '';
    case '-n':
      return operand !== '';
    case '-v':
      return getVariable(shell.environment, operand) !== undefined;
    case '-t':
      return operand === '0' ? shell.streams.stdin === 'terminal' : shell.streams.stdout.isTty;
    default:
      return fileTest(pathContextOf(shell), operator, operand);
  }
}

function fileTest(context: PathContext, operator: string, path: string): boolean | undefined {
  const found = statFile(context, path, operator !== '-L' && operator !== '-h');
  if (!found.ok && found.errno === 'ENOTSIM') throw new NotSimulated(`${operator} ${path}`);
  const file = found.ok ? found.value : undefined;
  switch (operator) {
    case '-e':
    case '-a':
    case '-r':
    case '-w':
    case '-O':
    case '-G':
      return file !== undefined;
    case '-f':
      return file?.kind === 'file' && file.device === undefined;
    case '-d':
      return file?.kind === 'directory';
    case '-L':
    case '-h':
      return file?.kind === 'symlink';
    case '-s':
      return file !== undefined && file.sizeBytes > 0;
    case '-x':
      return file !== undefined && (file.mode & 0o111) !== 0;
    case '-b':
      return file?.device?.kind === 'block';
    case '-c':
      return file?.device?.kind === 'character';
    case '-p':
    case '-S':
      return false;
    default:
      return undefined;
  }
}

const COMPARISONS: Readonly<Record<string, (left: bigint, right: bigint) => boolean>> = {
  '-eq': (left, right) => left === right,
  '-ne': (left, right) => left !== right,
  '-lt': (left, right) => left < right,
  '-le': (left, right) => left <= right,
  '-gt': (left, right) => left > right,
  '-ge': (left, right) => left >= right,
};

export function isComparison(operator: string): boolean {
  return Object.hasOwn(COMPARISONS, operator);
}

/** Compares integers. The operator must satisfy `isComparison`. */
export function compareNumbers(operator: string, left: bigint, right: bigint): boolean {
  return COMPARISONS[operator]?.(left, right) ?? false;
}

/** Evaluates the file comparisons `-nt` (newer than), `-ot` (older than) and `-ef` (same file). */
export function compareFiles(shell: Shell, operator: string, left: string, right: string): boolean {
  const first = statFile(pathContextOf(shell), left);
  const second = statFile(pathContextOf(shell), right);
  if (operator === '-ef') return first.ok && second.ok && first.value.path === second.value.path;
  const one = first.ok ? first.value.modifiedAtMs : Number.NEGATIVE_INFINITY;
  const other = second.ok ? second.value.modifiedAtMs : Number.NEGATIVE_INFINITY;
  return operator === '-nt' ? one > other : one < other;
}

/** Evaluates a `[[ … ]]` expression. */
export function* evaluateTest(shell: Shell, expression: TestExpression): Generator<Wait, boolean, Resume> {
  const expansion = expansionContextOf(shell);
  switch (expression.kind) {
    case 'not':
      return !(yield* evaluateTest(shell, expression.operand));
    case 'and':
      return (yield* evaluateTest(shell, expression.left)) && (yield* evaluateTest(shell, expression.right));
    case 'or':
      return (yield* evaluateTest(shell, expression.left)) || (yield* evaluateTest(shell, expression.right));
    case 'word':
      return (yield* expandToText(expansion, expression.word)) !== '';
    case 'unary': {
      const operand = yield* expandToText(expansion, expression.operand);
      const result = unaryTest(shell, expression.operator, operand);
      if (result === undefined) throw new ExpansionFault(`${expression.operator}: unary operator expected`);
      return result;
    }
    case 'binary':
      return yield* evaluateBinaryTest(shell, expression);
  }
}

function* evaluateBinaryTest(
  shell: Shell,
  expression: TestExpression & { kind: 'binary' },
): Generator<Wait, boolean, Resume> {
  const expansion = expansionContextOf(shell);
  const { operator } = expression;
  const left = yield* expandToText(expansion, expression.left);
  const field = yield* expandToField(expansion, expression.right);
  const right = textOf(field);
  switch (operator) {
    case '=':
    case '==':
      return matches(field, left);
    case '!=':
      return !matches(field, left);
    case '=~':
      return matchRegex(shell.environment, field, left);
    case '<':
      return left < right;
    case '>':
      return left > right;
    case '-nt':
    case '-ot':
    case '-ef':
      return compareFiles(shell, operator, left, right);
    default: {
      const variables = {
        get: (name: string) => getVariable(shell.environment, name) ?? '',
        set: () => undefined,
      };
      return compareNumbers(operator, evaluate(left, variables), evaluate(right, variables));
    }
  }
}
