/** Derives a click path through the web interface from the commands of a script. */
import { nodesSeenBy } from '#shell/api/membership.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Command, Condition, ScriptLine } from '../script/script.ts';
import type { Click } from './action.ts';
import { ACTIONS, findAction } from './actions/index.ts';
import type { ParsedCommand } from './command-line.ts';
import { DATACENTER } from './menus.ts';
import { type MissingInfo, type QueryClick, recognizeQuery } from './queries.ts';
import { type ShellReason, shellReason } from './shell-reasons.ts';
import { type Statement, statementsOf } from './statements.ts';

export type ClickPathMove =
  /**
   * A click that replaces `command`. The script watches the page until `until` is true. `lacks` names output of the
   * command that the page does not show.
   */
  | {
      readonly kind: 'click';
      readonly click: Click;
      readonly command: Command;
      readonly until?: Condition | undefined;
      readonly lacks?: MissingInfo | undefined;
    }
  /** A command with no equivalent in the web interface. */
  | { readonly kind: 'shell'; readonly command: Command; readonly reason: ShellReason }
  /** A fault, a wait or a key press, which is played as in the typed script. */
  | { readonly kind: 'line'; readonly line: ScriptLine };

/** Pipe filters that only shorten output. A command that uses them can still be replaced by a page. */
const DISPLAY_FILTERS = ['grep', 'head', 'tail', 'cut', 'less'];

/** A statement with the host that executes it. */
interface HostStatement extends Statement {
  readonly host: string;
}

/** Finds the host that executes a statement: `ssh PMX1 qm start 100` becomes `qm start 100` on PMX1. */
function resolveHost(statement: Statement, host: string, world: ShellWorld): HostStatement {
  const [[program, login = '', ...rest] = [], ...chain] = statement.commands ?? [];
  const target = login.replace(/^root@/, '');
  const isRemote = program === 'ssh' && chain.length === 0 && Object.hasOwn(world.os, target);
  const [remote, ...others] = isRemote ? statementsOf(rest.join(' ')) : [];
  if (!remote || others.length > 0) return { ...statement, host };
  return { ...remote, filters: [...remote.filters, ...statement.filters], host: target };
}

/**
 * Keeps the click in `tab` where possible. A node proxies requests for its cluster's nodes and guests, but shows its
 * own view of the datacenter.
 */
function fromTab(tab: string, click: Click, world: ShellWorld): Click {
  const isPassedOn =
    click.resource !== DATACENTER && nodesSeenBy(world, tab).some(({ name }) => name === click.host);
  return isPassedOn ? { ...click, host: tab } : click;
}

function recognize(command: ParsedCommand, isFiltered: boolean, world: ShellWorld): QueryClick[] | undefined {
  const { chain } = command;
  for (const action of ACTIONS) {
    const clicks = chain.length === 0 || action.readsChain ? action.recognize?.(command, world) : undefined;
    if (clicks) return clicks.map((click) => ({ click }));
  }
  return chain.length === 0 ? recognizeQuery(command, isFiltered, world) : undefined;
}

function clicksOf({ host, commands, filters }: HostStatement, { answers = [] }: Command, world: ShellWorld) {
  const [words, ...chain] = commands ?? [];
  const hasInterface = world.os[host]?.pveVersion !== undefined;
  if (!hasInterface || !words || filters.some((filter) => !DISPLAY_FILTERS.includes(filter)))
    return undefined;
  const read = (part: Pick<ParsedCommand, 'words' | 'chain'>) =>
    recognize({ host, answers, ...part }, filters.length > 0, world);
  const together = read({ words, chain });
  if (together || chain.length === 0) return together;
  const each = [words, ...chain].map((one) => read({ words: one, chain: [] }));
  return each.includes(undefined) ? undefined : each.flatMap((clicks) => clicks ?? []);
}

function statementMoves(statement: Statement, whole: Command, world: ShellWorld): ClickPathMove[] {
  const [program, seconds] = statement.commands?.length === 1 ? (statement.commands[0] ?? []) : [];
  if (program === 'sleep' && Number(seconds) > 0)
    return [{ kind: 'line', line: { kind: 'advance', ms: Number(seconds) * 1000 } }];
  const command = { ...whole, text: statement.source };
  const effective = resolveHost(statement, command.host, world);
  const clicks = clicksOf(effective, command, world);
  if (!clicks) return [{ kind: 'shell', command, reason: shellReason(effective, effective.host, world) }];
  return clicks.map(({ click, lacks }) => ({
    kind: 'click',
    click: effective.host === command.host ? click : fromTab(command.host, click, world),
    command,
    until: command.stopWhen,
    lacks,
  }));
}

/**
 * Converts a command line to moves. If none of its statements can be clicked, it stays one Shell command, with the
 * reason of its last statement.
 */
function movesOf(command: Command, world: ShellWorld): ClickPathMove[] {
  const moves = statementsOf(command.text).flatMap((statement) => statementMoves(statement, command, world));
  const typed = moves.findLast((move) => move.kind === 'shell');
  return typed && moves.every(({ kind }) => kind !== 'click') ? [{ ...typed, command }] : moves;
}

function isDoneBy(before: ClickPathMove | undefined, move: ClickPathMove): boolean {
  if (before?.kind !== 'click' || move.kind !== 'click' || before.click.host !== move.click.host)
    return false;
  const included = findAction(before.click.action ?? '')?.alsoDoes;
  return included !== undefined && included === move.click.action;
}

/** Converts script lines to a click path. `world` is the cluster before the script, or at any time during it. */
export function clickPath(lines: readonly ScriptLine[], world: ShellWorld): readonly ClickPathMove[] {
  const moves = lines.flatMap((line): ClickPathMove[] =>
    line.kind === 'command' ? movesOf(line, world) : [{ kind: 'line', line }],
  );
  return moves.filter((move, at) => !isDoneBy(moves[at - 1], move));
}
