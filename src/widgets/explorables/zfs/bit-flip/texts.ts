import de from '#content/i18n/bit-flip.de.json' with { type: 'json' };
import en from '#content/i18n/bit-flip.en.json' with { type: 'json' };
import type { CopyStatus } from '#course/models/storage/self-healing.ts';
import { type Lang, type Tone, textsFor } from '../../../authoring.ts';

export const bitFlipTexts = (lang: Lang) => textsFor(lang, { de, en });
export type BitFlipTexts = ReturnType<typeof bitFlipTexts>;

export const COPY_TONES: Readonly<Record<CopyStatus, Tone>> = {
  unread: 'unknown',
  valid: 'healthy',
  repaired: 'degraded',
  invalid: 'failed',
};
