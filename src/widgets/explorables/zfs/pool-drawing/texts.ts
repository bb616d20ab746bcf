import de from '#content/i18n/pool-drawing.de.json' with { type: 'json' };
import en from '#content/i18n/pool-drawing.en.json' with { type: 'json' };
import { decimalText, type Lang, textsFor } from '../../../authoring.ts';
import type { DrawnDisk } from './parts.ts';

export const drawingTexts = (lang: Lang) => textsFor(lang, { de, en });

/** Formats a disk size to three significant digits, so that 4.001 TB reads as 4 TB, as it is sold. */
export const diskSizeText = (lang: Lang, bytes: number): string => decimalText(bytes, lang, 3);

export function unusedText(lang: Lang, { sizeBytes, usableBytes = sizeBytes }: DrawnDisk): string {
  const unused = sizeBytes - usableBytes;
  return unused > 0 ? drawingTexts(lang)('unused', { size: diskSizeText(lang, unused) }) : '';
}
