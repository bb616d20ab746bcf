/** Presets and link formats of the two power cut explorables. */
import {
  OLD_STRIPE,
  STRIPE_STEPS,
  type StripeFailure,
  TXG_STEPS,
  WRITE_MODES,
  type WriteMode,
} from '../../../../course/models/storage/interrupted-write.ts';
import {
  type Format,
  flag,
  type LinkFields,
  linkCodec,
  oneOf,
  whole,
} from '../../../ui/controls/link-fields.ts';

const hole: StripeFailure = { step: 2, failedDisk: 1, isParityFirst: false, hasPpl: false };

export const STRIPE_PRESETS = {
  hole,
  unnoticed: { ...hole, failedDisk: undefined },
  parityFirst: { ...hole, isParityFirst: true },
  ppl: { ...hole, hasPpl: true },
} satisfies Record<string, StripeFailure>;

/** The link counts disks from 1, and has 0 for none. */
const failedDisk: Format<number | undefined> = {
  read: (text) => {
    const disk = whole(0, OLD_STRIPE.length).read(text);
    return disk === 0 ? undefined : disk && disk - 1;
  },
  write: (disk) => String((disk ?? -1) + 1),
};

const STRIPE_FIELDS: LinkFields<StripeFailure> = {
  step: whole(0, STRIPE_STEPS.length - 1),
  failedDisk: ['failed', failedDisk],
  isParityFirst: ['parity', flag('1', '0')],
  hasPpl: ['ppl', flag('1', '0')],
};

export const stripeCodec = linkCodec('power-cut-stripe', hole, STRIPE_FIELDS, { defaults: {} });

interface TxgSettings {
  readonly step: number;
  readonly mode: WriteMode;
}

export const TXG_PRESETS = {
  midway: { step: 3, mode: 'async' },
  torn: { step: 4, mode: 'async' },
  database: { step: 0, mode: 'sync' },
  done: { step: 5, mode: 'async' },
} satisfies Record<string, TxgSettings>;

export const txgCodec = linkCodec<TxgSettings>(
  'power-cut-txg',
  TXG_PRESETS.midway,
  { step: whole(0, TXG_STEPS.length - 1), mode: oneOf(WRITE_MODES) },
  { defaults: { mode: 'async' } },
);
