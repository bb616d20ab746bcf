/** Compares what a real command of Proxmox VE printed with the simulator's output. */
import type { StepResult } from '../result.ts';
import { align } from '../zfs/align.ts';
import { compareDeciding } from './deciding.ts';
import type { Result } from './lab.ts';
import { GENERATED_NAME, type Line, normalise } from './normalise.ts';
import type { CommandEntry } from './read.ts';
import { withoutStandIns } from './stand-ins.ts';

/** The unchanged lines that a difference shows around each changed one. */
const CONTEXT_LINES = 1;

type Pair = readonly [recorded: string, simulated: string];

interface DiffRow {
  readonly recorded: Line | undefined;
  readonly simulated: Line | undefined;
}

export interface Compared {
  readonly step: StepResult;
  /** Ranks attempts at the same command: 1 for each check of the guide that reads differently, and below 1 for all lines. */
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

/** Pairs the equal lines of both outputs. A line that only one of them has stands alone. */
function diffRows(recorded: readonly Line[], simulated: readonly Line[]): readonly DiffRow[] {
  const isSame = (a: number, b: number): boolean => recorded[a]?.text === simulated[b]?.text;
  return align(recorded.length, simulated.length, isSame).map(({ recorded: a, shown: b }) => ({
    recorded: a === undefined ? undefined : recorded[a],
    simulated: b === undefined ? undefined : simulated[b],
  }));
}

/** Begins with `-` for a line that was only recorded, `+` for one that was only simulated, or else a space. */
function formatRow({ recorded, simulated }: DiffRow): string {
  if (!recorded) return `+|${simulated?.source}`;
  return `${simulated ? ' ' : '-'}|${recorded.source}`;
}

export function compareCommand(entry: CommandEntry, result: Result): Compared {
  const { command } = entry;
  const recordedOutput = withoutStandIns(entry.output, command);
  const simulatedOutput = withoutStandIns(result.output, command);
  const rows = diffRows(
    normalise({ output: recordedOutput, exit: entry.exit }, command),
    normalise({ output: simulatedOutput, exit: result.exit }, command),
  );
  const lines = rows.map(formatRow);
  const differs = (line: string) => !line.startsWith(' ');
  const differing = lines.filter(differs).length;
  const excerpt = lines.filter((_, at) =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(differs),
  );
  // What the guide's checks tell the reader to look for must be the same in both outputs.
  const deciding = compareDeciding(entry, recordedOutput, simulatedOutput);
  const failedChecks = deciding.filter(({ isEqual }) => !isEqual);
  const step: StepResult = {
    step: entry.line,
    command,
    expected: [...entry.output, `[exit ${entry.exit}]`].join('\n'),
    actual: [...result.output, `[exit ${result.exit}]`].join('\n'),
    isEqual: differing + failedChecks.length === 0,
    output: {
      equalLines: lines.length - differing,
      lines: lines.length,
      isMessageEqual: entry.exit === result.exit,
      difference: [...excerpt, ...failedChecks.map(({ id }) => `!|${id} reads differently`)].join('\n'),
    },
    deciding,
  };
  const names = rows.flatMap(({ recorded, simulated }) =>
    recorded && simulated ? pairsOf(recorded.source, simulated.source) : [],
  );
  // Grows with each differing line, but stays below the weight of one check.
  const lineDistance = differing / (differing + 1);
  return { step, distance: failedChecks.length + lineDistance, names };
}
