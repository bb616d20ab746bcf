/** Turns the pre-copy model's rounds into a script: when each square of memory is sent, arrives and changes again. */
import { planMigration } from '#course/models/cluster/migration-plan.ts';
import { gibPerSecond, type PreCopySpec } from '#course/models/cluster/precopy.ts';

export const SQUARES = 36;
/** The seconds of playback in which a square crosses the cable, and in which a write gets from the shop to its square. */
export const FLIGHT_S = 1.1;
export const WRITE_S = 0.5;
/** The seconds of playback in which the shop moves over, at the end of the pause. */
export const SWITCH_S = 1;
/** Nothing is under way so long after a round has begun, which gives the reader a frame to stop at. */
export const IDLE_S = 0.1;
/** Only the first rounds of a longer copy are shown. */
export const SHOWN_ROUNDS = 3;

/** A round, or the final pause. `start` and `end` are seconds of playback. */
export interface Step {
  readonly isPause: boolean;
  readonly sentGiB: number;
  readonly realS: number;
  readonly start: number;
  readonly end: number;
}

export interface Transfer {
  readonly square: number;
  readonly sent: number;
  /** When the shop changes the square again. Infinity if it does not. */
  readonly changed: number;
}

export interface Story {
  readonly gigabits: number;
  readonly spec: PreCopySpec;
  /** All rounds and their real seconds, shown or not. Infinity if the copy never catches up. */
  readonly roundCount: number;
  readonly totalS: number;
  readonly steps: readonly Step[];
  readonly transfers: readonly Transfer[];
  readonly end: number;
  /** When the shop runs on PMX2. Infinity if the copy never catches up. */
  readonly switched: number;
}

/** Short rounds play in slow motion, so that there is time to read about them. */
const playbackOf = (share: number): number => 3.2 + 3.3 * share;

/** So many of the squares, spread evenly. */
const someOf = (squares: readonly number[], count: number): readonly number[] =>
  Array.from({ length: count }, (_, at) => squares[Math.floor(((at + 0.45) * squares.length) / count)] ?? 0);

function transfersOf(
  { start, end }: Step,
  squares: readonly number[],
  changing: readonly number[],
): Transfer[] {
  const first = start + 2 * IDLE_S;
  const last = end - FLIGHT_S - WRITE_S;
  return squares.map((square, at) => {
    const sent = first + ((last - first) * at) / Math.max(1, squares.length - 1);
    // An uneven delay keeps the changes from looking like a second copy.
    const delay = WRITE_S * (1 + ((square * 7) % 4));
    const changed = changing.includes(square)
      ? Math.min(end, sent + FLIGHT_S + delay)
      : Number.POSITIVE_INFINITY;
    return { square, sent, changed };
  });
}

export function storyOf(gigabits: number): Story {
  const spec = { ramGiB: 16, bandwidthGiBPerS: gibPerSecond(gigabits), dirtyGiBPerS: 0.2 };
  const { rounds, copyS, restGiB, pauseS } = planMigration(spec, false);
  const copies = rounds
    .slice(0, SHOWN_ROUNDS)
    .map(({ sentGiB, lengthS }) => ({ isPause: false, sentGiB, realS: lengthS }));
  const parts =
    pauseS === undefined ? copies : [...copies, { isPause: true, sentGiB: restGiB, realS: pauseS }];
  const steps: Step[] = [];
  const transfers: Transfer[] = [];
  let squares: readonly number[] = Array.from({ length: SQUARES }, (_, at) => at);
  let end = 0;
  for (const [at, part] of parts.entries()) {
    const step = { ...part, start: end, end: end + playbackOf(part.sentGiB / spec.ramGiB) };
    const changedGiB = part.isPause ? 0 : (parts[at + 1]?.sentGiB ?? restGiB);
    const changing = someOf(squares, Math.ceil((changedGiB / spec.ramGiB) * SQUARES));
    steps.push(step);
    transfers.push(...transfersOf(step, squares, changing));
    squares = changing;
    end = step.end;
  }
  return {
    gigabits,
    spec,
    roundCount: pauseS === undefined ? Number.POSITIVE_INFINITY : rounds.length,
    totalS: copyS + (pauseS ?? Number.POSITIVE_INFINITY),
    steps,
    transfers,
    end,
    switched: pauseS === undefined ? Number.POSITIVE_INFINITY : end,
  };
}
