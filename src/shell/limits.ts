/** Limits that keep any command line from freezing the page. See docs/simulator/limits.md. */

/** Stops the whole command line, so that no later stage prints a result computed from partial data. */
export class LimitExceeded extends Error {}

const MIB = 2 ** 20;
const TEXT_MAX = 8 * MIB;
const WORDS_MAX = 50_000;
const STORED_TEXT_MAX = 96 * MIB;
/** Smaller writes do not count towards `STORED_TEXT_MAX`, so ordinary commands always work. */
const LARGE_WRITE = 8192;

/** Work is counted, never timed, so a run replays identically everywhere. One unit is roughly a nanosecond. */
const WORK_MAX = 800_000_000;
/** After this much work, the shell lets time pass before it starts the next command. */
const WORK_PER_SLICE = WORK_MAX / 2;

export const COST = {
  pipedCharacter: 6,
  writtenCharacter: 25,
  scannedCharacter: 50,
  shownCharacter: 300,
  line: 500,
  word: 1500,
  step: 200,
  fileAccess: 1500,
  /** Per file of the dataset: its table of files is copied on every change. */
  datasetFile: 1400,
  /** Per file in /etc/pve: every change adds up their sizes. */
  clusterFile: 600,
  /** Per file of a guest's disk image: its table of files is copied on every access. */
  imageFile: 600,
  /** Per character of a guest's disk image, whenever it is serialized. */
  imageCharacter: 12,
} as const;

let budget: { spent: number } | undefined;

const total = { units: 0, steps: 0 };

/** The total work of all shells so far. It is not part of a World, but its increase over a replay is deterministic. */
export const totalWork: Readonly<typeof total> = total;

export function countStep(): void {
  total.steps++;
}

/** Identifies the running budget. A cache that saves counted work must not outlive it. */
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
