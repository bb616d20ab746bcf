/**
 * The terminal of the simulated reader (`reader.ts`) that tests a how-to guide. It runs the guide's commands on the
 * simulated cluster (the `Stage`), throws if one fails, and keeps their output. A sign is a pattern in that output,
 * such as `^lock:`, by which the guide decides what applies.
 */
import type { World } from '../exercise/exercise.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';
import { type Command, commandsOf } from '../script/script.ts';
import { placeholdersIn } from './fill-command.ts';
import { type Action, beginsWith } from './guide.ts';
import { ANY_NODE, EVERY_NODE } from './names.ts';
import { readNames } from './read-names.ts';
import { isReadOnly } from './read-only.ts';
import { parseScript, play, type Stage } from './stage.ts';
import { fillText } from './template.ts';

/** The time that a reader needs from one command to the next. */
const READING_MS = 5000;
const COLOR_CODE = new RegExp(`${String.fromCharCode(27)}\\[[\\d;]*m`, 'g');

/** Called before a command is typed. The returned function receives its output. */
export type CommandListener = (action: Action, command: Command, stage: Stage) => (output: string) => void;

/** The running nodes of the cluster, or all running nodes while there is no cluster yet. */
function everyNode(world: World): readonly string[] {
  const running = nodesOf(world).filter((node) => world.hardware.hosts[node]?.power === 'on');
  const members = running.filter((node) => world.os[node]?.files['/etc/corosync/corosync.conf']);
  return members.length > 0 ? members : running;
}

/** A command for "every node" runs once on each, and one for "any node" on the first. Each run gets its own stage. */
function stagesFor(host: string | undefined, stage: Stage): readonly Stage[] {
  if (host !== EVERY_NODE && host !== ANY_NODE) return [stage];
  return everyNode(stage.simulation.world)
    .slice(0, host === ANY_NODE ? 1 : undefined)
    .map((node) => ({ ...stage, values: { ...stage.values, all: node, any: node } }));
}

export class GuideConsole {
  /** The first command that was not read-only. */
  firstChange: string | undefined;
  readonly #onCommand: CommandListener | undefined;
  readonly #history: { readonly command: string; readonly output: string }[] = [];
  /** The page's name fields, such as the guest id, that the reader has filled in so far. */
  readonly #enteredNames = new Set<string>();

  constructor(onCommand: CommandListener | undefined) {
    this.#onCommand = onCommand;
  }

  get latestOutput(): string {
    return this.#history.at(-1)?.output ?? '';
  }

  run(action: Action, stage: Stage): void {
    this.#enterNames(action, stage);
    const output = stagesFor(action.command?.host, stage)
      .map((one) => this.#type(action, one))
      .join('');
    if (action.command) this.#history.push({ command: action.command.text, output });
  }

  /** For a step that is already done: repeats the command only if it is read-only, and allows it to fail. */
  runIfReadOnly(action: Action, stage: Stage): void {
    const { command } = action;
    if (!command) return;
    if (isReadOnly(fillText(command.text, stage.values)))
      this.run({ ...action, script: `? ${command.host}# ${command.text}` }, stage);
    else this.#history.push({ command: command.text, output: '' });
  }

  /** Searches the latest output of the sign's command. Returns each match, or its first group. */
  findSign(name: string, { guide, values }: Stage): readonly string[] {
    const sign = guide.guide.signs?.[name];
    const latest = sign && this.#history.findLast(({ command }) => beginsWith(guide, command, sign.in));
    if (!sign || !latest) throw new Error(`The page has not shown a command with the sign '${name}'.`);
    const pattern = new RegExp(fillText(sign.shows, values), 'gm');
    return [...new Set([...latest.output.matchAll(pattern)].map(([whole, group]) => group ?? whole))];
  }

  /** Fills in the name fields that a command needs. Throws if a field refuses one of the cluster's names. */
  #enterNames({ command }: Action, { guide, values }: Stage): void {
    const needed = placeholdersIn(`${command?.host} ${command?.text}`);
    if (needed.length === 0) return;
    for (const name of needed) this.#enteredNames.add(name);
    const typed = Object.fromEntries([...this.#enteredNames].map((name) => [name, String(values[name])]));
    for (const [name, { problem }] of readNames(guide.guide.names, {
      ...typed,
      type: String(values.type),
    }))
      if (problem && needed.includes(name))
        throw new Error(`The field '${name}' refuses '${typed[name]}' (${problem}).`);
  }

  #type(action: Action, stage: Stage): string {
    const lines = parseScript(stage, action.script, action.step.goals);
    const [command] = commandsOf(lines);
    if (!command) {
      play(stage, lines);
      return '';
    }
    const isHarmless = isReadOnly(command.text);
    if (!isHarmless) this.firstChange ??= command.text;
    // `grep`, `diff` and `ping` report their finding in the exit code, so only an error message counts for them.
    const isQuery = isHarmless && command.exit === 0;
    const report = this.#onCommand?.(action, command, stage);
    const chunks = play(
      stage,
      isQuery ? lines.with(lines.indexOf(command), { ...command, exit: 'ends' }) : lines,
    );
    const output = chunks
      .map(({ text }) => text)
      .join('')
      .replace(COLOR_CODE, '');
    report?.(output);
    const hasFailed =
      stage.simulation.world.shell.sessions[command.host]?.lastExit !== 0 &&
      chunks.some(({ stream }) => stream === 'stderr');
    if ((isQuery && hasFailed) || output.includes(': not simulated yet'))
      throw new Error(`'${command.host}# ${command.text}' failed. ${output.trim()}`);
    stage.simulation.apply({ kind: 'advance', ms: READING_MS });
    return output;
  }
}
