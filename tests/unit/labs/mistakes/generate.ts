/** Generates slips: variants of a step's solution with exactly one mistake, both typed and clicked. */

import type { Step, World } from '#course/exercise/exercise.ts';
import { stepPath } from '#course/exercise/step-path.ts';
import { formatFault, parseFault } from '#course/script/directives.ts';
import { type Command, commandsOf, type ScriptLine } from '#course/script/script.ts';
import { COPIED, contextOf, fillForm } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import { type Field, isEditable } from '#course/web-interface/form.ts';
import type { ClickTarget } from '#course/web-interface/make-gesture.ts';
import type { ClickPathMove } from '#course/web-interface/path.ts';
import { isReady } from '#course/web-interface/run.ts';
import { splitList } from '#simulator/settings/values.ts';
import { play, stageWithWorldCopy, typedMoves } from './play.ts';

export interface Slip {
  readonly kind: 'option' | 'command' | 'node' | 'field';
  readonly name: string;
  readonly moves: readonly ClickPathMove[];
}

type Variant = readonly [Slip['kind'], ScriptLine | undefined];

/** `--name value`, `-o name=value`, `-V 4G`, or the type of a vdev. */
const OPTION = / --[\w-]+[ =](?:'[^']*'|[^-\s;|&>][^\s;]*)| -\w (?:\S+=\S+|\d\S*)| (?:mirror|raidz\d?)(?= )/g;
const FLAG = / --?[a-z][\w-]*(?=$|[ ;])/gi;
/** Matches one of several commands in a line. */
const PART = /[^;&]+(?:;|&&) *|(?:;|&&)[^;&]+$/g;

function singleReplacements(text: string, pattern: RegExp, replacement = ''): string[] {
  return [...text.matchAll(pattern)]
    .map((match) => text.slice(0, match.index) + replacement + text.slice(match.index + match[0].length))
    .filter((other) => other !== text);
}

const withOtherNode = (text: string, nodes: readonly string[]): string[] =>
  nodes.flatMap((node) => singleReplacements(text, new RegExp(`\\b(${nodes.join('|')})\\b`, 'g'), node));

function* commandVariants(command: Command, nodes: readonly string[]): Generator<Variant> {
  const isLoop = /\bdo\b/.test(command.text);
  for (const text of [OPTION, FLAG].flatMap((pattern) => singleReplacements(command.text, pattern)))
    yield ['option', { ...command, text }];
  const swapped = command.text.replace(/--link0 (\S+) --link1 (\S+)/, '--link0 $2 --link1 $1');
  if (swapped !== command.text) yield ['option', { ...command, text: swapped }];
  for (const text of isLoop ? [] : singleReplacements(command.text, PART))
    yield ['command', { ...command, text }];
  for (const text of withOtherNode(command.text, nodes)) yield ['node', { ...command, text }];
  for (const host of nodes) if (host !== command.host) yield ['node', { ...command, host }];
}

function* variantsOf(line: ScriptLine, nodes: readonly string[]): Generator<Variant> {
  if (line.kind === 'command' || line.kind === 'fault') yield ['command', undefined];
  if (line.kind === 'command') yield* commandVariants(line, nodes);
  if (line.kind !== 'fault' || line.fault.kind === 'partition') return;
  for (const words of withOtherNode(formatFault(line.fault), nodes))
    yield ['node', { ...line, fault: parseFault(words) }];
}

function nameOf(line: ScriptLine): string {
  if (line.kind === 'fault') return formatFault(line.fault);
  return line.kind === 'command' ? `${line.host}# ${line.text}` : line.kind;
}

function* typedSlips({ solution }: Step, world: World): Generator<Slip> {
  const nodes = Object.keys(world.os).filter((host) => world.os[host]?.pveVersion !== undefined);
  for (const host of commandsOf(solution).length > 1 ? nodes : []) {
    const moved = solution.map((line) => (line.kind === 'command' ? { ...line, host } : line));
    if (commandsOf(solution).some((line) => line.host !== host))
      yield { kind: 'node', name: `everything on ${host}`, moves: typedMoves(moved) };
  }
  for (const [index, line] of solution.slice(0, -1).entries())
    if (line.kind === 'command')
      yield {
        kind: 'command',
        name: `stopping before ${nameOf(line)}`,
        moves: typedMoves(solution.slice(0, index)),
      };
  for (const [index, line] of solution.entries())
    for (const [kind, other] of variantsOf(line, nodes))
      yield {
        kind,
        name: other ? nameOf(other) : `without ${nameOf(line)}`,
        moves: typedMoves(other ? solution.with(index, other) : solution.toSpliced(index, 1)),
      };
}

/**
 * Returns alternative values for a field: its default, its other choices, or its list with one item added, removed or
 * swapped.
 */
function otherValues(field: Field, value: string): string[] {
  if (field.kind === 'switch') return ['0', '1'];
  const options = 'options' in field ? field.options : (field.kind === 'text' && field.suggestions) || [];
  const offered = options.filter((option) => !option.isNotSimulated).map((option) => option.value);
  if (field.kind !== 'list' && field.kind !== 'grid') return [field.initial, ...offered];
  const items = splitList(value);
  const unticked = offered.filter((one) => !items.some((item) => item.split(':')[0] === one));
  return [
    ...items.map((_, index) => items.toSpliced(index, 1)),
    ...unticked.flatMap((one) => [
      [...items, one],
      [...items.slice(1), one],
      [...items.slice(0, -1), one],
    ]),
  ].map((list) => list.join());
}

function* dialogVariants(
  move: ClickPathMove & { kind: 'click' },
  stage: ClickTarget,
): Generator<[string, ClickPathMove]> {
  const { click } = move;
  const action = findAction(click.action ?? '');
  if (!action) return;
  const context = contextOf({ world: stage.world, host: click.host, text: stage.text }, click);
  const entered = Object.fromEntries(
    Object.entries(click.values ?? {}).map(([name, value]) => [
      name,
      value === COPIED ? (stage.browser.copied ?? '') : value,
    ]),
  );
  const filled = fillForm(action, context, entered);
  for (const field of filled?.form.fields.filter(isEditable) ?? []) {
    const right = filled?.values[field.name] ?? '';
    // An extra link requires a click on "Add", which is deliberate and so not a slip.
    if (field.whenAdded !== undefined && right === '') continue;
    for (const value of new Set(otherValues(field, right))) {
      if (value === right || !fillForm(action, context, { ...entered, [field.name]: value })?.isValid)
        continue;
      const values = { ...click.values, [field.name]: value };
      yield [`${click.host} ${action.id} ${field.name}=${value}`, { ...move, click: { ...click, values } }];
    }
  }
}

function* clickedSlips(step: Step, world: World): Generator<Slip> {
  const moves = stepPath(step, world);
  const stage = stageWithWorldCopy(world);
  let played = 0;
  for (const [index, move] of moves.entries()) {
    if (move.kind !== 'click' || move.click.action === undefined) continue;
    const ready = typedMoves([
      { kind: 'until', conditions: [{ text: '', isMet: () => isReady(stage, move) }] },
    ]);
    play([...moves.slice(played, index), ...ready], stage, step.timeoutMs);
    played = index;
    for (const [name, other] of dialogVariants(move, stage))
      yield { kind: 'field', name, moves: moves.with(index, other) };
  }
}

/** Returns all slips of a step. `world` is the cluster at the beginning of the step. */
export const slipsOf = (step: Step, world: World): Slip[] => [
  ...typedSlips(step, world),
  ...clickedSlips(step, world),
];
