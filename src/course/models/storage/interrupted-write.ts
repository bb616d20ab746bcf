/** Models a write interrupted by a power cut: in place on RAID-5, and with copy-on-write on ZFS. */

const sum = (blocks: readonly number[]) => blocks.reduce((total, block) => total + block, 0);
export const withParity = (data: readonly number[]): readonly number[] => [...data, sum(data)];

/** Computes the data block of a failed disk from the other blocks of a stripe, whose last block is the parity. */
export const rebuildBlock = (stripe: readonly number[], disk: number): number =>
  (stripe.at(-1) ?? 0) - sum(stripe.slice(0, -1).toSpliced(disk, 1));

/**
 * The stripe before the write, with one number per disk: three of data, then the parity. A sum replaces XOR, so that
 * learners can check it.
 */
export const OLD_STRIPE = withParity([3, 5, 8]);
export const NEW_STRIPE = withParity([7, 5, 8]);
export const PARITY_DISK = 3;

export const STRIPE_STEPS = ['before', 'computed', 'half', 'written', 'committed'] as const;

export interface StripeFailure {
  /** The last step that was completed, as an index into `STRIPE_STEPS`. */
  readonly step: number;
  /** False once the power has failed after that step. */
  readonly isPowered: boolean;
  readonly failedDisk: number | undefined;
  readonly isParityFirst: boolean;
  /** Whether the RAID keeps a partial parity log. */
  readonly hasPpl: boolean;
}

export interface StripeRead {
  /** The stripe that is read after the restart. */
  readonly stripe: readonly number[];
  /** The three data blocks, with that of the failed disk reconstructed. */
  readonly data: readonly number[];
  readonly outcome: 'old' | 'new' | 'writing' | 'stale-parity' | 'corrupt';
}

const hasReached = (step: number, name: (typeof STRIPE_STEPS)[number]) => step >= STRIPE_STEPS.indexOf(name);

function isWritten({ step, isParityFirst }: StripeFailure, disk: number): boolean {
  return hasReached(step, disk === (isParityFirst ? PARITY_DISK : 0) ? 'half' : 'written');
}

function readStripe(stripe: readonly number[], failedDisk: number | undefined): StripeRead {
  const stored = stripe.slice(0, PARITY_DISK);
  const parity = stripe[PARITY_DISK] ?? 0;
  const data = stored.map((block, disk) => (disk === failedDisk ? rebuildBlock(stripe, disk) : block));
  const equals = (blocks: readonly number[]) => data.every((block, disk) => block === blocks[disk]);
  if (!equals(OLD_STRIPE) && !equals(NEW_STRIPE)) return { stripe, data, outcome: 'corrupt' };
  if (failedDisk === undefined && sum(stored) !== parity) return { stripe, data, outcome: 'stale-parity' };
  return { stripe, data, outcome: equals(NEW_STRIPE) ? 'new' : 'old' };
}

/** Returns the state of the RAID-5 stripe after the failure, and the data that is read from it. */
export function raidAfter(
  failure: StripeFailure,
): StripeRead & { readonly partialParity: number | undefined } {
  const { step, failedDisk, hasPpl, isPowered } = failure;
  const stripe = OLD_STRIPE.map((block, disk) =>
    isWritten(failure, disk) ? (NEW_STRIPE[disk] ?? 0) : block,
  );
  const isLogged = hasPpl && hasReached(step, 'computed');
  const partialParity = isLogged ? sum(OLD_STRIPE.slice(1, PARITY_DISK)) : undefined;
  // As long as there is power, the whole new stripe is in RAM.
  if (isPowered && STRIPE_STEPS[step] === 'half')
    return { stripe, data: NEW_STRIPE.slice(0, PARITY_DISK), outcome: 'writing', partialParity };
  // Recovery needs the modified block. Without its disk, either parity yields a valid version of that block.
  if (partialParity !== undefined && failedDisk !== 0) stripe[PARITY_DISK] = partialParity + (stripe[0] ?? 0);
  return { ...readStripe(stripe, failedDisk), partialParity };
}

/**
 * Returns the state of the RAIDZ after the failure. `newPlace` holds the blocks written so far to the stripe's new
 * location.
 */
export function raidzAfter(
  failure: StripeFailure,
): StripeRead & { readonly newPlace: readonly (number | undefined)[]; readonly isCommitted: boolean } {
  const isCommitted = hasReached(failure.step, 'committed');
  return {
    ...readStripe(isCommitted ? NEW_STRIPE : OLD_STRIPE, failure.failedDisk),
    newPlace: NEW_STRIPE.map((block, disk) => (isWritten(failure, disk) ? block : undefined)),
    isCommitted,
  };
}

export const TXG_STEPS = ['open', 'closed', 'data', 'pointers', 'torn', 'committed'] as const;
export const WRITE_MODES = ['async', 'sync', 'disabled'] as const;
export type WriteMode = (typeof WRITE_MODES)[number];

/** The on-disk state if the power fails after a step of `TXG_STEPS`, and the outcome of the next import. */
export function txgAfter(step: number, mode: WriteMode) {
  const isDone = (name: (typeof TXG_STEPS)[number]) => step >= TXG_STEPS.indexOf(name);
  const isCommitted = isDone('committed');
  const isLogged = mode === 'sync';
  const uncommitted = ({ async: 'lost', sync: 'replayed', disabled: 'broken-promise' } as const)[mode];
  return {
    hasData: isDone('data'),
    hasPointers: isDone('pointers'),
    hasUberblock: isDone('torn'),
    isCommitted,
    isLogged,
    survives: isCommitted || isLogged,
    outcome: isCommitted ? 'committed' : uncommitted,
  } as const;
}
