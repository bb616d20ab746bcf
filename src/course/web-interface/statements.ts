/** Splits a typed command line into its statements and their commands. */
import { type Token, tokenize } from '#shell/language/lexer.ts';

/** One of the `;`-separated statements of a command line. */
export interface Statement {
  readonly source: string;
  /**
   * The commands joined by `&&`, each up to its first pipe. Undefined if one uses shell features such as variables or
   * redirections.
   */
  readonly commands: readonly (readonly string[])[] | undefined;
  /** The first word of each command that output is piped into. */
  readonly filters: readonly string[];
}

function literalOf(token: Token): string | undefined {
  if (token.kind !== 'word') return undefined;
  const texts = token.word.map((part) => (part.kind === 'text' ? part.text : undefined));
  return texts.includes(undefined) ? undefined : texts.join('');
}

function splitAt(tokens: readonly Token[], operator: string): Token[][] {
  const parts: Token[][] = [[]];
  for (const token of tokens) {
    if (token.kind === 'operator' && token.raw === operator) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts.filter((part) => part.length > 0);
}

const COMPOUND = /^(for|while|until|if|case|select|function|\{|\(|<<-?)$/;

/**
 * Splits a command line at `;`. A line with a loop, a condition or a syntax error stays one statement, without parsed
 * commands.
 */
export function statementsOf(line: string): readonly Statement[] {
  const whole = [{ source: line, commands: undefined, filters: [] }];
  let tokens: Token[];
  try {
    tokens = tokenize(line).slice(0, -2);
  } catch {
    return whole;
  }
  const parts = splitAt(tokens, ';');
  const isCompound = parts.some((part) =>
    part.some(({ kind, raw }, at) => (at === 0 || kind === 'operator') && COMPOUND.test(raw)),
  );
  if (isCompound) return whole;
  return parts.map((part) => {
    const pipelines = splitAt(part, '&&').map((pipeline) => splitAt(pipeline, '|'));
    const commands = pipelines.map(([first = []]) => first.map(literalOf));
    const isPlain = (words: (string | undefined)[]): words is string[] => !words.includes(undefined);
    const last = part.at(-1);
    return {
      source: line.slice(part[0]?.at, last && last.at + last.raw.length),
      commands: commands.every(isPlain) ? commands : undefined,
      filters: pipelines.flatMap((stages) => stages.slice(1).map(([program]) => program?.raw ?? '')),
    };
  });
}
