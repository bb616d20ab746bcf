/** Presets and link formats of the two power cut explorables. */
import {
  OLD_STRIPE,
  STRIPE_STEPS,
  type StripeFailure,
  TXG_STEPS,
  WRITE_MODES,
  type WriteMode,
} from '../../../../course/models/storage/interrupted-write.ts';
import { flagIn, flagToken, indices, numberIn } from '../../../ui/block-parts/link-numbers.ts';
import { wordIn } from '../../../ui/controls/link-fields.ts';
import type { SettingsCodec } from '../../../ui/frame/useLinkedSettings.ts';

const hole: StripeFailure = { step: 2, failedDisk: 1, isParityFirst: false, hasPpl: false };

export const STRIPE_PRESETS = {
  hole,
  unnoticed: { ...hole, failedDisk: undefined },
  parityFirst: { ...hole, isParityFirst: true },
  ppl: { ...hole, hasPpl: true },
} satisfies Record<string, StripeFailure>;

export const stripeCodec: SettingsCodec<StripeFailure> = {
  id: 'power-cut-stripe',
  initial: hole,
  encode: ({ step, failedDisk, isParityFirst, hasPpl }) => ({
    step: String(step),
    failed: String((failedDisk ?? -1) + 1),
    parity: flagToken(isParityFirst),
    ppl: flagToken(hasPpl),
  }),
  decode: (fields) => {
    const step = numberIn(fields, 'step', indices(STRIPE_STEPS.length));
    const failed = numberIn(fields, 'failed', indices(OLD_STRIPE.length + 1));
    const [isParityFirst, hasPpl] = [flagIn(fields, 'parity'), flagIn(fields, 'ppl')];
    if (step === null || failed === null || isParityFirst === null || hasPpl === null) return null;
    return { step, failedDisk: failed === 0 ? undefined : failed - 1, isParityFirst, hasPpl };
  },
};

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

export const txgCodec: SettingsCodec<TxgSettings> = {
  id: 'power-cut-txg',
  initial: TXG_PRESETS.midway,
  encode: ({ step, mode }) => ({ step: String(step), mode }),
  decode: (fields) => {
    const step = numberIn(fields, 'step', indices(TXG_STEPS.length));
    const mode = wordIn(fields, 'mode', 'async', WRITE_MODES);
    return step === null || mode === null ? null : { step, mode };
  },
};
