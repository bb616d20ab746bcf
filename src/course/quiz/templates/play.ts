/** Runs the scenario of a quiz question template on the simulator. */
import type { ShellWorld } from '#shell/types.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { encodeRun } from '../../run/saved-run.ts';
import { parseScriptLine, playLine } from '../../script/play.ts';
import { simulationOf } from '../../start/simulation.ts';
import { DEFAULT_SEED, type Start } from '../../start/start.ts';

type World = Readonly<ShellWorld>;

const COLOUR = new RegExp(`${String.fromCharCode(27)}\\[[0-9;]*m`, 'g');

/** Starts a simulation and returns it with a function that plays script lines on it. */
export function begin(start: Start) {
  const simulation = simulationOf(start);
  const view = { session: Object.keys(simulation.world.hardware.hosts)[0] ?? '' };
  /** Plays script lines and returns what the terminal showed, with a prompt before each command. */
  const play = (...lines: readonly string[]): string =>
    lines
      .flatMap((text) => parseScriptLine(text) ?? [])
      .map((line) => {
        const output = playLine(simulation, line, view).replace(COLOUR, '');
        return line.kind === 'command' ? `root@${line.host}:~# ${line.text}\n${output}` : output;
      })
      .join('');
  return { simulation, play };
}

/**
 * Injects the faults, waits and returns the World. `watch` is a link fragment that opens the sandbox right after the
 * last fault, before anything has reacted.
 */
export function predict(
  start: Start,
  faults: readonly string[],
  wait: string,
): { world: World; watch: string } {
  const { simulation, play } = begin(start);
  play(...faults);
  const { entries, endMs } = simulation.journal;
  const run = encodeRun({ scenario: start, seed: DEFAULT_SEED, startMs: simulation.startMs, entries, endMs });
  play(`@ advance ${wait}`);
  return { world: simulation.world, watch: `#?sandbox=run:${run}` };
}

export const isQuorate = (world: World, host: string) => quorumView(world, host)?.isQuorate === true;

export const runsGuest = (world: World, host: string, id: number) =>
  world.guests.running[host]?.[id] !== undefined;

/**
 * The first group of the pattern in the output.
 * @throws Error when it does not match, so that a question never disagrees with its output.
 */
export function read(output: string, pattern: RegExp): string {
  const found = pattern.exec(output);
  if (!found) throw new Error(`expected ${pattern} in:\n${output}`);
  return found[1] ?? found[0];
}
