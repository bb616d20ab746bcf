/** The nines ruler's initial settings and their URL encoding. */
import { linkCodec, oneOf, share } from '../../../authoring.ts';
import { availabilityRange, type RulerSettings, rulerPeriods } from './model.ts';

export type RulerPreset = RulerSettings['period'];

export function rulerCodec(id: string, period: RulerPreset) {
  const initial: RulerSettings = { availability: 0.9999, period };
  const codec = linkCodec(id, initial, {
    availability: ['a', share(availabilityRange)],
    period: ['per', oneOf(rulerPeriods)],
  });
  return { ...codec, opening: { availability: 0.999, period } };
}
