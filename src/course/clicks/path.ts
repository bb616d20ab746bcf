/** Turns the commands of a script into clicks. Nobody writes a click path by hand. */
import type { ShellWorld } from '../../shell/types.ts';
import type { Command, Condition, ScriptLine } from '../script/script.ts';
import type { Click } from './action.ts';
import { ACTIONS } from './actions/index.ts';
import { type ParsedCommand, type Statement, statementsOf } from './command-line.ts';
import { type Gap, recognizeLook } from './looks.ts';
import { type ShellReason, shellReason } from './shell-reasons.ts';

export type Move =
  /** `until`: the script watches the page until this is true. */
  | {
      readonly kind: 'click';
      readonly click: Click;
      readonly command: Command;
      readonly until?: Condition | undefined;
      readonly lacks?: Gap | undefined;
    }
  /** The web interface has no way. */
  | { readonly kind: 'shell'; readonly command: Command; readonly reason: ShellReason }
  /** A fault, a wait or a key: the same in either form. */
  | { readonly kind: 'line'; readonly line: ScriptLine };

/** These only shorten output, which a page does not need. */
const DISPLAY_FILTERS = ['grep', 'head', 'tail', 'cut', 'less'];

function recognize(command: ParsedCommand, world: ShellWorld): readonly Click[] | undefined {
  for (const action of ACTIONS) {
    const clicks =
      command.chain.length === 0 || action.readsChain ? action.recognize?.(command, world) : undefined;
    if (clicks) return clicks;
  }
  const look = command.chain.length === 0 ? recognizeLook(command, world) : undefined;
  return look && [look];
}

function clicksOf({ commands, filters }: Statement, { host, answers = [] }: Command, world: ShellWorld) {
  const [words, ...chain] = commands ?? [];
  if (!words || filters.some((filter) => !DISPLAY_FILTERS.includes(filter))) return undefined;
  const together = recognize({ host, words, chain, answers }, world);
  if (together || chain.length === 0) return together;
  const each = [words, ...chain].map((one) => recognize({ host, words: one, chain: [], answers }, world));
  return each.includes(undefined) ? undefined : each.flatMap((clicks) => clicks ?? []);
}

function movesOf(command: Command, world: ShellWorld): Move[] {
  const statements = statementsOf(command.text).map((one) => ({
    ...one,
    clicks: clicksOf(one, command, world),
  }));
  const [first] = statements;
  if (first && statements.every(({ clicks }) => !clicks))
    return [{ kind: 'shell', command, reason: shellReason(first, command.host, world) }];
  return statements.flatMap((statement): Move[] => {
    const part = { ...command, text: statement.source };
    const [program, seconds] = statement.commands?.[0] ?? [];
    if (program === 'sleep' && Number(seconds) > 0)
      return [{ kind: 'line', line: { kind: 'advance', ms: Number(seconds) * 1000 } }];
    if (!statement.clicks)
      return [{ kind: 'shell', command: part, reason: shellReason(statement, command.host, world) }];
    return statement.clicks.map((click) => ({
      kind: 'click',
      click,
      command: part,
      until: command.stopWhen,
    }));
  });
}

/** `world` is the cluster before the script, or at any time during it. */
export function clickPath(lines: readonly ScriptLine[], world: ShellWorld): readonly Move[] {
  return lines.flatMap((line): Move[] =>
    line.kind === 'command' ? movesOf(line, world) : [{ kind: 'line', line }],
  );
}
