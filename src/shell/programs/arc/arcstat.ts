/** `arcstat`: reads of the ZFS cache, line by line like `vmstat` (OpenZFS 2.3). */

import { Interrupted } from '../../interrupted.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { formatDate } from '../core/dates.ts';
import { GnuError, gnuProgram } from '../core/gnu.ts';
import { createRenamedPrograms } from './names.ts';
import { type ArcStatistics, arcStatistics } from './statistics.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    arcstat: {
      /** Number of lines printed so far. */
      rounds: number;
      isPausing: boolean;
      hits: number;
      misses: number;
    };
  }
}

/** Reads since the last line, per second. */
interface Round {
  readonly hits: number;
  readonly misses: number;
  readonly of: ArcStatistics;
}

interface Column {
  readonly width: number;
  /** The factor between unit prefixes. */
  readonly scale: number;
  readonly value: (round: Round) => number;
}

const reads = ({ hits, misses }: Round) => hits + misses;
const hitShare = (round: Round) => (reads(round) > 0 ? Math.floor((100 * round.hits) / reads(round)) : 0);

function count(width: number, value: Column['value']): Column {
  return { width, scale: 1000, value };
}

function percent(width: number, value: Column['value']): Column {
  return { width, scale: 100, value };
}

function size(name: string): Column {
  return { width: 5, scale: 1024, value: ({ of }) => of(name) };
}

/**
 * The output columns, keyed by field name. All simulated reads are demand data reads, so prefetch and metadata reads
 * are always 0.
 */
const COLUMNS: Readonly<Record<string, Column>> = {
  read: count(4, reads),
  hits: count(4, ({ hits }) => hits),
  miss: count(4, ({ misses }) => misses),
  'hit%': percent(4, hitShare),
  'miss%': percent(5, (round) => (reads(round) > 0 ? 100 - hitShare(round) : 0)),
  ddread: count(6, reads),
  'ddh%': percent(4, hitShare),
  dmread: count(6, () => 0),
  'dmh%': percent(4, () => 0),
  pread: count(5, () => 0),
  'ph%': percent(3, () => 0),
  size: size('size'),
  c: size('c'),
  free: size('memory_free_bytes'),
  avail: size('memory_available_bytes'),
};
const DEFAULT_COLUMNS = 'time,read,ddread,ddh%,dmread,dmh%,pread,ph%,size,c,avail';
const TIME_WIDTH = 8;
const GAP = '  ';

/** Formats a value such as ` 1.6G` or ` 680M`, with one decimal below 10. */
function cell({ width, scale, value }: Column, round: Round): string {
  let number = value(round);
  let unit = 0;
  while (Math.abs(number) > scale && unit < 5) {
    number /= scale;
    unit += 1;
  }
  if (unit === 0) return String(Math.trunc(number)).padStart(width);
  const text = Math.abs(number) < 10 ? number.toFixed(1) : String(Math.trunc(number));
  return text.padStart(width - 1) + ' KMGTP'.charAt(unit);
}

function heading(names: readonly string[]): string {
  return `${names.map((name) => name.padStart(COLUMNS[name]?.width ?? TIME_WIDTH)).join(GAP)}\n`;
}

function row(process: Process, names: readonly string[], round: Round): string {
  const { nowMs, startEpochMs } = process.ctx.world.kernel;
  const cells = names.map((name) => {
    const column = COLUMNS[name];
    return column ? cell(column, round) : formatDate(process, startEpochMs + nowMs, '%T');
  });
  return `${cells.join(GAP)}\n`;
}

function statisticsNow({ ctx, host }: Process): ArcStatistics {
  const statistics = arcStatistics(ctx.world, host);
  if (!statistics) throw new GnuError('/proc/spl/kstat/zfs/arcstats: No such file or directory');
  return statistics;
}

function* show(process: Process, names: readonly string[], seconds: number, rounds: number): ProgramRun {
  const first = statisticsNow(process);
  const seen = process.ensureState('arcstat', () => ({
    kind: 'arcstat' as const,
    rounds: 0,
    isPausing: false,
    hits: first('hits'),
    misses: first('misses'),
  }));
  for (;;) {
    if (!seen.isPausing) {
      const of = statisticsNow(process);
      const perSecond = (name: 'hits' | 'misses') => Math.floor((of(name) - seen[name]) / seconds);
      if (seen.rounds % Math.max(1, process.rows - 3) === 0) process.out(heading(names));
      process.out(row(process, names, { hits: perSecond('hits'), misses: perSecond('misses'), of }));
      Object.assign(seen, { rounds: seen.rounds + 1, hits: of('hits'), misses: of('misses') });
      if (seen.rounds === rounds) return 0;
      seen.isPausing = true;
    }
    yield { for: 'time', ms: seconds * 1000 };
    seen.isPausing = false;
  }
}

function wholeNumber(word: string): number {
  if (!/^[1-9]\d*$/.test(word)) throw new GnuError(`invalid interval or count '${word}'`);
  return Number(word);
}

export const arcstat = createRenamedPrograms('arcstat', 'zarcstat', (name) =>
  gnuProgram(
    {
      name,
      missing: '-ahopsvxz',
      synopsis: '[-f FIELDS] [INTERVAL [COUNT]]',
      summary: {
        de: 'Statistik des ZFS-Lesecaches (ARC) zeigen',
        en: 'show statistics of the ZFS read cache (ARC)',
      },
      options: ['-f/--columns='],
      complete: () => [],
    },
    function* (process, options) {
      const names = (options.value('columns') ?? DEFAULT_COLUMNS).split(',');
      const wrong = names.filter((name) => name !== 'time' && !COLUMNS[name]);
      if (wrong.length > 0) {
        process.err(`Invalid column definition! -- [${wrong.map((name) => `'${name}'`).join(', ')}]\n`);
        return 1;
      }
      const [interval, rounds] = options.operands;
      const defaultRounds = interval === undefined ? 1 : 0;
      try {
        return yield* show(
          process,
          names,
          interval === undefined ? 1 : wholeNumber(interval),
          rounds === undefined ? defaultRounds : wholeNumber(rounds),
        );
      } catch (error) {
        if (error instanceof Interrupted) return 0;
        throw error;
      }
    },
  ),
);
