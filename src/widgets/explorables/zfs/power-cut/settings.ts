/** Presets and link formats of the two power cut explorables. */
import {
  OLD_STRIPE,
  raidAfter,
  STRIPE_STEPS,
  type StripeFailure,
  TXG_STEPS,
  txgAfter,
  WRITE_MODES,
  type WriteMode,
} from '#course/models/storage/interrupted-write.ts';
import { type Format, flag, type LinkFields, linkCodec, oneOf, optional, whole } from '../../../authoring.ts';

/** The RAID-5 write hole: the power fails between the data write and the parity write, and then a disk fails. */
const hole: StripeFailure = { step: 2, isPowered: false, failedDisk: 1, isParityFirst: false, hasPpl: false };

export const STRIPE_PRESETS = {
  hole,
  unnoticed: { ...hole, failedDisk: undefined },
  parityFirst: { ...hole, isParityFirst: true },
  ppl: { ...hole, hasPpl: true },
} satisfies Record<string, StripeFailure>;

/** The URL format of the failed disk's index: it counts from 1, and 0 means none. */
const failedDisk: Format<number | undefined> = {
  read: (text) => {
    const disk = whole(0, OLD_STRIPE.length).read(text);
    return disk === 0 ? undefined : disk && disk - 1;
  },
  write: (disk) => String((disk ?? -1) + 1),
};

const POWER = ['power', optional(flag('on', 'cut'))] as const;

const STRIPE_FIELDS: LinkFields<StripeFailure> = {
  step: whole(0, STRIPE_STEPS.length - 1),
  isPowered: POWER,
  failedDisk: ['failed', failedDisk],
  isParityFirst: ['parity', flag('1', '0')],
  hasPpl: ['ppl', flag('1', '0')],
};

export const stripeCodec = {
  ...linkCodec('power-cut-stripe', hole, STRIPE_FIELDS, { defaults: { isPowered: false } }),
  opening: { ...hole, step: 0, isPowered: true, failedDisk: undefined },
};

/**
 * Returns the answer to the prediction question: whether RAID-5 rebuilds data block D₂ correctly. Undefined until the
 * power has failed between the data and parity writes and the disk that holds D₂ has failed.
 */
export function stripeOutcome(failure: StripeFailure) {
  if (
    failure.isPowered ||
    failure.hasPpl ||
    failure.step !== hole.step ||
    failure.failedDisk !== hole.failedDisk
  )
    return undefined;
  return raidAfter(failure).outcome === 'corrupt' ? 'wrong' : 'right';
}

interface TxgSettings {
  readonly step: number;
  readonly mode: WriteMode;
  readonly isPowered: boolean;
}

export const TXG_PRESETS = {
  midway: { step: 3, mode: 'async', isPowered: false },
  torn: { step: 4, mode: 'async', isPowered: false },
  database: { step: 0, mode: 'sync', isPowered: false },
  done: { step: 5, mode: 'async', isPowered: false },
} satisfies Record<string, TxgSettings>;

export const txgCodec = {
  ...linkCodec<TxgSettings>(
    'power-cut-txg',
    TXG_PRESETS.midway,
    { step: whole(0, TXG_STEPS.length - 1), mode: oneOf(WRITE_MODES), isPowered: POWER },
    { defaults: { mode: 'async', isPowered: false } },
  ),
  opening: { step: 0, mode: 'async', isPowered: true } as const,
};

/**
 * Returns which version of the orders survives a power cut between writing the data and the uberblock; undefined in any
 * other situation.
 */
export function txgOutcome({ step, mode, isPowered }: TxgSettings) {
  const { hasData, isCommitted, survives } = txgAfter(step, mode);
  if (isPowered || mode !== 'async' || !hasData || isCommitted) return undefined;
  return survives ? 'new' : 'old';
}
