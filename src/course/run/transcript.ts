/** A lesson's transcript as simulator inputs, recorded while the page is built and replayed by its Run buttons. */
import type { Journal } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { Start } from '../start/start.ts';

export interface TranscriptStep {
  /** The terminal that shows this step. */
  readonly host: string;
  /** The step's inputs, including waits as `advance` inputs. */
  readonly inputs: readonly Input[];
}

export interface Transcript {
  readonly start: Start;
  readonly steps: readonly TranscriptStep[];
  /** Whether the clock keeps running after the last step, because the lesson shows no output to stop at. */
  readonly isOpenEnded?: boolean;
}

/** The inputs that lead from an earlier point of a journal to its end. */
export function inputsSince({ entries, endMs }: Journal, position: number, fromMs: number): readonly Input[] {
  const wait = (ms: number): Input[] => (ms > 0 ? [{ kind: 'advance', ms }] : []);
  const added = entries.slice(position);
  return [
    ...added.flatMap(({ atMs, input }, at) => [...wait(atMs - (added[at - 1]?.atMs ?? fromMs)), input]),
    ...wait(endMs - (added.at(-1)?.atMs ?? fromMs)),
  ];
}
