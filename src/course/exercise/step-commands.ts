/** Compares what a learner typed, or what a text quotes, with the commands of a step's solution. */
import { nearNames } from '#shell/near-names.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { type Command, commandsOf } from '../script/script.ts';
import type { Step } from './exercise.ts';

/** A command that was probably meant as one of the solution's, and the `line` that corrects it on `host`. */
export type Slip = { readonly host: string; readonly line: string; readonly hasFailed: boolean } & (
  | { readonly kind: 'name'; readonly typed: string; readonly name: string }
  | { readonly kind: 'host'; readonly typed: string }
);

/** Separates the names in a command, as in `vm:100`, `tank/data@today` and `--nodes=PMX1,PMX2`. */
const SEPARATORS = /([\s=,:/@'";&|]+)/;
/** Matches a command that, if it succeeds, does the same on every node of a cluster. */
const CLUSTER_WIDE =
  /^(?:pves[hmr]|pvecm (?:status|nodes|qdevice)|pveceph (?:pool|status)|ha-manager|ceph|qm|pct|man|explain)\b/;
const LINE_LENGTH_MAX = 500;

interface Part {
  readonly host: string;
  readonly text: string;
  readonly names: readonly string[];
}

const namesIn = (text: string) => text.split(SEPARATORS).filter((name, at) => at % 2 === 0 && name !== '');

/** Splits a line into its commands. One that is passed to `ssh` is listed for the remote host too. */
function partsOf({ host, text: line }: Pick<Command, 'host' | 'text'>): readonly Part[] {
  return line.split(/;|&&/).flatMap((piece) => {
    const text = piece.trim();
    const [, remote, command] = /^ssh (?:root@)?(\w\S*) (.+)/.exec(text) ?? [];
    return [
      { host, text, names: namesIn(text) },
      ...(remote && command ? partsOf({ host: remote, text: command }) : []),
    ];
  });
}

const includesAll = (all: readonly string[], some: readonly string[]) =>
  some.every((name) => all.includes(name));
const sharedCount = (one: readonly string[], other: readonly string[]) =>
  one.filter((name) => other.includes(name)).length;

/** Returns the host that directly follows the code span at `at` in a text, or else the last one before it in its sentence. */
function hostBeside(text: string, at: number, hosts: readonly string[]): string | undefined {
  const following = /^`[^`]*` (?:on|auf) ([\w-]+)/.exec(text.slice(at))?.[1] ?? '';
  const sentence =
    text
      .slice(0, at)
      .replace(/`[^`]*`/g, '')
      .split(/[.!?] /)
      .at(-1) ?? '';
  return [...sentence.split(/[^\w-]+/), following].findLast((word) => hosts.includes(word));
}

/**
 * Returns the host on which to type the code span that begins at `at` in a task or hint, or undefined if it is no
 * command. If several hosts need it, this is the one that the text names, or else the first on which it is not among
 * the `inputs` yet. A command that is unlike all `commands` counts only if the text names its host.
 */
export function hostFor(
  text: string,
  at: number,
  commands: readonly Command[],
  inputs: readonly Input[] = [],
): string | undefined {
  const code = text.slice(at + 1, text.indexOf('`', at + 1));
  const names = namesIn(code);
  const hasArguments = /^[a-z][a-z\d.-]* \S/.test(code);
  const named = hostBeside(
    text,
    at,
    commands.map(({ host }) => host),
  );
  const isTyped = (host: string) =>
    inputs.some((input) => input.kind === 'shell.line' && input.session === host && input.text === code);
  const rank = ({ host, names: wanted }: Part) =>
    4 * sharedCount(names, wanted) + 2 * Number(host === named) - Number(isTyped(host));
  const [closest] = commands
    .flatMap(partsOf)
    .filter((part) => part.text === code || (part.names[0] === names[0] && code.includes(' ')))
    .toSorted((one, other) => rank(other) - rank(one));
  return closest?.host ?? (hasArguments ? named : undefined);
}

/** Returns the learner's latest command, if it has ended and nothing else has been done since. */
function latestCommand(inputs: readonly Input[], world: Readonly<ShellWorld>) {
  const last = inputs.findLast(({ kind }) => /^(?:shell\.(?:line|request)|hardware\.fault)$/.test(kind));
  const session = last?.kind === 'shell.line' ? world.shell.sessions[last.session] : undefined;
  const text = session?.history.at(-1) ?? '';
  const isInStep = inputs.some((input) => input.kind === 'shell.line' && input.text === text);
  if (session?.mode !== 'prompt' || !isInStep || text.length > LINE_LENGTH_MAX) return undefined;
  return { host: session.host, text, hasFailed: session.lastExit !== 0 };
}

/** Maps each name in `given` that the solution lacks to the name in `wanted` that it is one or two slips from. */
function correctionsFor(
  given: readonly string[],
  wanted: Part,
  solution: readonly Part[],
): Map<string, string> {
  const missing = wanted.names.filter((name) => !given.includes(name));
  return new Map(
    given.flatMap((typed) => {
      const isNeeded = solution.some(({ names }) => names[0] === wanted.names[0] && names.includes(typed));
      const [name] = isNeeded ? [] : nearNames(typed, missing);
      return name === undefined ? [] : [[typed, name] as const];
    }),
  );
}

/** Returns the solution's command that a typed one is closest to, with the corrections to names that it `accepts`. */
function closestTo(
  given: Part,
  solution: readonly Part[],
  hasFailed: boolean,
  accepts: (name: string) => boolean,
) {
  const matches = solution.flatMap((wanted) => {
    const corrections = new Map(
      [...correctionsFor(given.names, wanted, solution)].filter(([, name]) => accepts(name)),
    );
    const names = given.names.map((name) => corrections.get(name) ?? name);
    const needed = wanted.names.filter((name) => !name.startsWith('-'));
    const isSameAction = names[0] === wanted.names[0] && includesAll(names, needed.slice(0, 2));
    const isSameCommand = includesAll(names, needed) || (hasFailed && includesAll(wanted.names, names));
    if (!isSameAction || (corrections.size === 0 && !isSameCommand)) return [];
    const rank =
      4 * sharedCount(wanted.names, names) - 2 * corrections.size + Number(wanted.host === given.host);
    return [{ host: wanted.host, corrections, rank }];
  });
  return matches.toSorted((one, other) => other.rank - one.rank)[0];
}

/**
 * Finds a mistyped name or a wrong host in the latest of the step's `inputs`. A command that succeeded may be another
 * valid way, so its names are questioned only if an open goal mentions the right one.
 */
export function findSlip(
  step: Step,
  inputs: readonly Input[],
  world: Readonly<ShellWorld>,
): Slip | undefined {
  const latest = latestCommand(inputs, world);
  if (!latest) return undefined;
  const { text, hasFailed } = latest;
  const solution = commandsOf(step.solution).flatMap(partsOf);
  const accepts = (name: string) =>
    hasFailed ||
    step.goals.some((goal) => !goal.isMet(world) && goal.text.split(/[^\w.-]+|\.$/).includes(name));
  for (const given of partsOf(latest)) {
    const closest = closestTo(given, solution, hasFailed, accepts);
    if (!closest) continue;
    const isRemote = given.host !== latest.host || given.names[0] === 'ssh';
    const host = isRemote ? latest.host : closest.host;
    const corrected = given.text.split(SEPARATORS).map((name) => closest.corrections.get(name) ?? name);
    const line = text.replace(given.text, () => corrected.join(''));
    const [typed, name] = [...closest.corrections][0] ?? [];
    if (typed && name) return { kind: 'name', typed, name, host, line, hasFailed };
    if (host !== latest.host && (hasFailed || !CLUSTER_WIDE.test(given.text)))
      return { kind: 'host', typed: latest.host, host, line, hasFailed };
  }
  return undefined;
}
