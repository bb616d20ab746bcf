/** The state of a migration and of its memory pages at one position of the time slider. */
import { type MigrationPlan, planMigration } from '#course/models/cluster/migration-plan.ts';
import { gibPerSecond } from '#course/models/cluster/precopy.ts';
import { PRESETS, RANGES, type Settings } from './settings.ts';

export const COLUMNS = 24;
export const ROWS = 7;
const PAGES = COLUMNS * ROWS;
const END = RANGES.at.max;
/** The slider position at which the guest's final pause begins. The pause lasts until just before the slider's end. */
const PAUSE_FROM = 92;

export type Page = 'current' | 'dirty' | 'missing';

export interface MigrationState {
  readonly phase: 'copy' | 'pause' | 'done';
  /** The zero-based number of the pre-copy round. */
  readonly round: number;
  readonly seconds: number;
  readonly throttle: number;
  readonly source: readonly Page[];
  readonly target: readonly Page[];
}

export const planOf = ({ ram, network, dirty, throttle }: Settings) =>
  planMigration(
    { ramGiB: ram, bandwidthGiBPerS: gibPerSecond(network), dirtyGiBPerS: dirty },
    throttle === 1,
  );

/**
 * The answer to the prediction question: the effect of the slowest network on the initial migration. Undefined until
 * the reader has selected it.
 */
export function answerOf(settings: Settings): 'longer' | 'never' | undefined {
  const { network, dirty, throttle } = settings;
  if (network !== RANGES.network[0] || dirty !== PRESETS.busy.dirty || throttle === 1) return undefined;
  return planOf(settings).pauseS === undefined ? 'never' : 'longer';
}

const positionsPerRound = ({ rounds, pauseS }: MigrationPlan) =>
  (pauseS === undefined ? END : PAUSE_FROM) / rounds.length;

/** The slider position for a time on the chart. */
export function positionAt(plan: MigrationPlan, seconds: number): number {
  if (seconds >= plan.copyS) return END;
  const rounds = plan.rounds.reduce(
    (sum, { startS, lengthS }) => sum + Math.min(1, Math.max(0, (seconds - startS) / lengthS)),
    0,
  );
  return Math.round(rounds * positionsPerRound(plan));
}

const ALL_PAGES = Array.from({ length: PAGES }, (_, page) => page);

/** The pages that the guest writes to in a round, in an order that looks random. */
function pagesDirtiedIn(round: number, count: number): readonly number[] {
  const rank = (page: number) => {
    const mixed = Math.imul(page + 1 + round * PAGES, 0x9e3779b1);
    return Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b);
  };
  return ALL_PAGES.toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
}

export function migrationStateAt(plan: MigrationPlan, ramGiB: number, position: number): MigrationState {
  const { rounds, copyS, restGiB, pauseS } = plan;
  const last = rounds.length - 1;
  const pagesOf = (round: number) => Math.ceil(((rounds[round]?.sentGiB ?? restGiB) / ramGiB) * PAGES);
  if (pauseS !== undefined && position === END) {
    const [source, target] = [ALL_PAGES.map((): Page => 'missing'), ALL_PAGES.map((): Page => 'current')];
    return { phase: 'done', round: last, seconds: copyS + pauseS, throttle: 0, source, target };
  }
  const progress = Math.min(rounds.length, position / positionsPerRound(plan));
  const round = Math.min(last, Math.floor(progress));
  const share = progress - round;
  const due = round === 0 ? ALL_PAGES : pagesDirtiedIn(round - 1, pagesOf(round)).toSorted((a, b) => a - b);
  const unsent = new Set(due.slice(Math.round(share * due.length)));
  const written = new Set(pagesDirtiedIn(round, Math.round(share * pagesOf(round + 1))));
  const source = ALL_PAGES.map(
    (page): Page => (written.has(page) || (round > 0 && unsent.has(page)) ? 'dirty' : 'current'),
  );
  const { startS = 0, lengthS = 0, throttle = 0 } = rounds[round] ?? {};
  return {
    phase: pauseS !== undefined && position >= PAUSE_FROM ? 'pause' : 'copy',
    round,
    seconds: startS + share * lengthS,
    throttle,
    source,
    target: source.map((state, page) => (round === 0 && unsent.has(page) ? 'missing' : state)),
  };
}
