/** Compares what a real command of Proxmox VE printed with the simulator's output. */
import type { StepResult } from '../result.ts';
import { align } from '../zfs/align.ts';
import { compareDeciding } from './deciding.ts';
import type { Result } from './lab.ts';
import { GENERATED_NAME, normalise } from './normalise.ts';
import type { CommandEntry } from './read.ts';
import { withoutStandIns } from './stand-ins.ts';

/** The unchanged lines that a difference shows around each changed one. */
const CONTEXT_LINES = 1;

type Pair = readonly [recorded: string, simulated: string];

export interface Compared {
  readonly step: StepResult;
  /** How much differs. A sign or mark weighs more than all lines together. */
  readonly distance: number;
  /** The generated names, such as a backup's, that stand in the same places of both outputs. */
  readonly names: readonly Pair[];
}

/** Translates names that a reader copies from an output into a later command. */
export class NamePairs {
  readonly #simulated = new Map<string, string>();

  learn(pairs: readonly Pair[]): void {
    for (const [recorded, simulated] of pairs) this.#simulated.set(recorded, simulated);
  }

  translate(command: string): string {
    return command.replace(GENERATED_NAME, (name) => this.#simulated.get(name) ?? name);
  }
}

function pairsOf(recorded: string, simulated: string): readonly Pair[] {
  const names = simulated.match(GENERATED_NAME) ?? [];
  return (recorded.match(GENERATED_NAME) ?? []).map((name, at) => [name, names[at] ?? name]);
}

export function compareCommand(entry: CommandEntry, result: Result): Compared {
  const { command } = entry;
  const [real = [], own = []] = [entry, result].map(({ output }) => withoutStandIns(output, command));
  const recorded = normalise({ output: real, exit: entry.exit }, command);
  const simulated = normalise({ output: own, exit: result.exit }, command);
  const aligned = align(
    recorded.length,
    simulated.length,
    (a, b) => recorded[a]?.text === simulated[b]?.text,
  );
  const rows = aligned.map(({ recorded: a = -1, shown: b = -1 }) => ({
    left: recorded[a],
    right: simulated[b],
  }));
  const lines = rows.map(({ left, right }) =>
    left ? `${right ? ' ' : '-'}|${left.source}` : `+|${right?.source}`,
  );
  const differs = (line: string) => !line.startsWith(' ');
  const differing = lines.filter(differs).length;
  const excerpt = lines.filter((_, at) =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(differs),
  );
  const deciding = compareDeciding(entry, real, own);
  const misread = deciding.filter(({ isEqual }) => !isEqual);
  const step: StepResult = {
    step: entry.line,
    command,
    expected: [...entry.output, `[exit ${entry.exit}]`].join('\n'),
    actual: [...result.output, `[exit ${result.exit}]`].join('\n'),
    isEqual: differing + misread.length === 0,
    output: {
      equalLines: lines.length - differing,
      lines: lines.length,
      isMessageEqual: entry.exit === result.exit,
      difference: [...excerpt, ...misread.map(({ id }) => `!|${id} reads differently`)].join('\n'),
    },
    deciding,
  };
  const names = rows.flatMap(({ left, right }) => (left && right ? pairsOf(left.source, right.source) : []));
  return { step, distance: misread.length + differing / (differing + 1), names };
}
