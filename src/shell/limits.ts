/** Limits that keep any command line from freezing the page. See docs/simulator/limits.md. */

/**
 * Thrown when a limit is reached. It stops the whole command line, so that no later stage prints a result computed
 * from partial data.
 */
export class LimitExceeded extends Error {}

const MIB = 2 ** 20;
const TEXT_MAX = 8 * MIB;
const WORDS_MAX = 50_000;
const STORED_TEXT_MAX = 96 * MIB;
/**
 * The minimum length of a write that counts towards `STORED_TEXT_MAX`. Smaller writes are free, so ordinary commands
 * always work.
 */
const LARGE_WRITE = 8192;

/**
 * The work budget for one input or timer; one unit is roughly a nanosecond. Work is counted rather than timed, so a
 * run replays identically everywhere.
 */
const WORK_MAX = 800_000_000;
/** After this much work, the shell lets time pass before it starts the next command. */
const WORK_PER_SLICE = WORK_MAX / 2;

/** The cost of each kind of operation, in work units. */
export const COST = {
  pipedCharacter: 6,
  writtenCharacter: 25,
  scannedCharacter: 50,
  shownCharacter: 300,
  line: 500,
  word: 1500,
  step: 200,
  fileAccess: 1500,
  /** Cost per file in a ZFS dataset, whose file table is copied on every change. */
  datasetFile: 1400,
  /** Cost per file in /etc/pve, where every change adds up all file sizes. */
  clusterFile: 600,
  /** Cost per file in a guest's disk image, whose file table is copied on every access. */
  imageFile: 600,
  /** Cost per character of a guest's disk image, each time it is serialised. */
  imageCharacter: 12,
} as const;

let budget: { spent: number } | undefined;

const total = { units: 0, steps: 0 };

/** The total work of all shells so far. It is not part of a World, but its increase over a replay is deterministic. */
export const totalWork: Readonly<typeof total> = total;

export function countStep(): void {
  total.steps++;
}

/**
 * Returns an object that identifies the current work budget. A cache whose hits avoid charged work must be discarded
 * when this object changes.
 */
export function currentBudget(): object {
  return budget ?? {};
}

/** Runs one input or timer of the shell with a fresh budget. */
export function withWorkBudget(act: () => void): void {
  const outer = budget;
  budget = { spent: 0 };
  try {
    act();
  } finally {
    budget = outer;
  }
}

/**
 * Charges work to the current budget, and throws `LimitExceeded` once that is used up. `units` must depend only on
 * the World and the input.
 */
export function chargeWork(units: number, cause = 'too much data for one command'): void {
  if (!budget) return;
  budget.spent += units;
  total.units += Math.min(units, WORK_MAX);
  if (budget.spent <= WORK_MAX) return;
  // Leave some budget for cleanup and for other terminals.
  budget.spent = WORK_PER_SLICE;
  throw new LimitExceeded(cause);
}

export function isSliceUsedUp(): boolean {
  return (budget?.spent ?? 0) >= WORK_PER_SLICE;
}

export function checkTextLength(length: number): void {
  if (length > TEXT_MAX) throw new LimitExceeded(`more than ${TEXT_MAX / MIB} MiB of text`);
}

/** Returns `text` unchanged, or throws `LimitExceeded` if it is too long. */
export function limitedText(text: string): string {
  checkTextLength(text.length);
  return text;
}

export function checkWordCount(count: number): void {
  if (count > WORDS_MAX) throw new LimitExceeded(`more than ${WORDS_MAX} words`);
}

/** Counts text that stays in memory. Deleting a file frees nothing, because rewinding still needs it. */
export function countStoredText(state: { storedText?: number }, { length }: string): void {
  if (length < LARGE_WRITE) return;
  const total = (state.storedText ?? 0) + length;
  if (total > STORED_TEXT_MAX) {
    throw new LimitExceeded(`more than ${STORED_TEXT_MAX / MIB} MiB of text since the cluster was reset`);
  }
  state.storedText = total;
}
