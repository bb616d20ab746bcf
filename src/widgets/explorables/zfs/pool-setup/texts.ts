import de from '#content/i18n/pool-setup.de.json' with { type: 'json' };
import en from '#content/i18n/pool-setup.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export const setupTexts = (lang: Lang) => textsFor(lang, { de, en });
