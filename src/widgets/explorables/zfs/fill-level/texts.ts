import de from '#content/i18n/fill-level.de.json' with { type: 'json' };
import en from '#content/i18n/fill-level.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

export const fillTexts = (lang: Lang) => textsFor(lang, { de, en });
