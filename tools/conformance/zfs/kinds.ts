/**
 * Tolerances for comparing a word of real, recorded ZFS output with the simulator's, by kind of value. None is looser
 * than `tests/recordings/zfs/README.md` allows.
 */

/**
 * The kind of value in a word, which selects its comparison in `COMPARERS`. A `pool-size` includes pool metadata, a
 * `data-size` only written data. `share` is used capacity in percent, `moment` a timestamp and `token` a resume
 * token.
 */
export type ComparisonKind =
  | 'exact'
  | 'pool-size'
  | 'data-size'
  | 'used'
  | 'progress'
  | 'repaired'
  | 'resilvered'
  | 'ratio'
  | 'share'
  | 'fragmentation'
  | 'percent'
  | 'errors'
  | 'rate'
  | 'speed'
  | 'duration'
  | 'moment'
  | 'number'
  | 'number-or-zero'
  | 'token'
  | 'hex'
  | 'unit'
  | 'dd-records'
  | 'dd-size';

/** Context from the table row that contains the word. */
export interface RowContext {
  /** The row's first word: the name of the vdev, pool or dataset. */
  readonly name: string;
  /** The size of the pool or vdev, if the row shows it. */
  readonly sizeBytes?: number;
}

/**
 * The tolerance for sizes that include pool metadata, which varies between runs. The value comes from the recordings'
 * README.
 */
export const METADATA_TOLERANCE_BYTES = 2 * 2 ** 20;
/**
 * Relative tolerance for data sizes. For small amounts of data, the metadata varies by a few blocks; a larger
 * difference would indicate a different layout.
 */
const DATA_TOLERANCE = 1 / 8;
/** Relative tolerance for the resilvered amount, which depends on the transaction groups written meanwhile. */
export const RESILVERED_TOLERANCE = 1 / 8;
/** The tolerance for FRAG in percentage points. It depends on block placement, which varies between real runs. */
export const FRAGMENTATION_POINTS = 10;

const UNITS = 'KMGTPE';

interface Size {
  readonly bytes: number;
  /** The rounding step: the value of one unit in the last printed digit. */
  readonly stepBytes: number;
}

/** Parses a size as the tools print it (`96.6M`, `0B`, `101301552`). Returns undefined for other text. */
export function parseSize(text: string): Size | undefined {
  const [, digits, decimals = '', unit = ''] = /^(\d+)(?:\.(\d+))?([KMGTPE]?)B?$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const factor = 1024 ** (unit === '' ? 0 : UNITS.indexOf(unit) + 1);
  const stepBytes = unit === '' ? 0 : factor / 10 ** decimals.length;
  return { bytes: Number(`${digits}.${decimals}`) * factor, stepBytes };
}

function areSizesClose(recorded: string, simulated: string, allowed: (larger: number) => number): boolean {
  const a = parseSize(recorded);
  const b = parseSize(simulated);
  if (a === undefined || b === undefined) return recorded === simulated;
  const step = Math.max(a.stepBytes, b.stepBytes);
  return Math.abs(a.bytes - b.bytes) <= allowed(Math.max(a.bytes, b.bytes)) + step * 1.001;
}

function isZero(text: string): boolean {
  return /^0(\.0+)?[BKMGTPE]*$/.test(text);
}

function bothOrNeitherZero(recorded: string, simulated: string): boolean {
  return isZero(recorded) === isZero(simulated);
}

const poolSize: Comparer = (a, b) =>
  bothOrNeitherZero(a, b) && areSizesClose(a, b, () => METADATA_TOLERANCE_BYTES);

const dataSize: Comparer = (a, b) =>
  bothOrNeitherZero(a, b) &&
  areSizesClose(a, b, (larger) => Math.min(METADATA_TOLERANCE_BYTES, larger * DATA_TOLERANCE));

function bothMatch(pattern: RegExp): Comparer {
  return (recorded, simulated) => pattern.test(recorded) && pattern.test(simulated);
}

/** Like `bothMatch`, but also accepts equal words that do not match the pattern, such as `-`. */
function bothMatchOrEqual(pattern: RegExp): Comparer {
  return (recorded, simulated) =>
    recorded === simulated || (pattern.test(recorded) && pattern.test(simulated));
}

function areNumbersClose(recorded: string, simulated: string, allowed: number): boolean {
  const [a, b] = [recorded, simulated].map((text) => /^(\d+(?:\.\d+)?)([%x]?)$/.exec(text));
  if (!a || !b || a[2] !== b[2]) return recorded === simulated;
  return Math.abs(Number(a[1]) - Number(b[1])) <= allowed * 1.001;
}

function roundingStep(text: string): number {
  return 1 / 10 ** (/\.(\d+)/.exec(text)?.[1]?.length ?? 0);
}

/** Compares used capacity in percent, allowing for the tolerance of ALLOC and for rounding. */
const share: Comparer = (recorded, simulated, { sizeBytes }) =>
  areNumbersClose(
    recorded,
    simulated,
    roundingStep(recorded) + (sizeBytes ? (100 * METADATA_TOLERANCE_BYTES) / sizeBytes : 0),
  );

type Comparer = (recorded: string, simulated: string, row: RowContext) => boolean;

const COMPARERS: Readonly<Record<ComparisonKind, Comparer>> = {
  exact: (a, b) => a === b,
  'pool-size': poolSize,
  'data-size': dataSize,
  // USED of a pool's root dataset includes the pool's metadata.
  used: (a, b, row) => (/[/@#]/.test(row.name) ? dataSize : poolSize)(a, b, row),
  progress: bothMatch(/^\d+(\.\d+)?[BKMGT]$/),
  repaired: (a, b) =>
    bothOrNeitherZero(a, b) &&
    areSizesClose(a, b, (larger) => Math.max(METADATA_TOLERANCE_BYTES, larger * RESILVERED_TOLERANCE)),
  resilvered: (a, b) =>
    areSizesClose(a, b, (larger) => Math.max(METADATA_TOLERANCE_BYTES, larger * RESILVERED_TOLERANCE)),
  ratio: (a, b) => areNumbersClose(a, b, roundingStep(a)),
  share,
  fragmentation: (a, b) => areNumbersClose(a, b, FRAGMENTATION_POINTS),
  percent: bothMatch(/^\d+(\.\d+)?%$/),
  errors: (a, b) =>
    a === b || (bothMatch(/^\d+(\.\d+)?[KMG]?$/)(a, b, NO_ROW) && (a === '0') === (b === '0')),
  rate: bothMatchOrEqual(/^\d+(\.\d+)?(e-\d+)?[KMGT]?$/),
  speed: bothMatch(/^\d+(\.\d+)?[BKMGT]\/s$/),
  duration: bothMatch(/^(\d\d:\d\d:\d\d|\d+h\d+m)$/),
  moment: bothMatch(/^(\d{10}|<moment>_*)$/),
  number: bothMatchOrEqual(/^\d+$/),
  'number-or-zero': (a, b, row) => bothMatchOrEqual(/^\d+$/)(a, b, row) && bothOrNeitherZero(a, b),
  token: bothMatchOrEqual(/^1-[0-9a-f]+-[0-9a-f]+-[0-9a-f]+$/),
  hex: bothMatch(/^0x[0-9a-f]+$/),
  unit: bothMatch(/^[kMG]i?B$/),
  'dd-records': (a, b) => areSizesClose(`${a}M`, `${b}M`, () => METADATA_TOLERANCE_BYTES),
  'dd-size': (a, b) => bothMatch(/^\d+(\.\d+)?$/)(a, b, NO_ROW) && Math.abs(Number(a) - Number(b)) <= 3,
};

const NO_ROW: RowContext = { name: '' };

/** Whether a recorded and a simulated word match within the tolerance of their kind. */
export function isSameWord(
  kind: ComparisonKind,
  recorded: string,
  simulated: string,
  row: RowContext,
): boolean {
  return COMPARERS[kind](recorded, simulated, row);
}
