import de from '#content/i18n/block-diagram.de.json' with { type: 'json' };
import en from '#content/i18n/block-diagram.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export type BlockDiagramText = keyof typeof de;

/** Returns the translated texts of the widget "Block diagram of a service". */
export const blockDiagramTexts = (lang: Lang) => textsFor(lang, { de, en });
