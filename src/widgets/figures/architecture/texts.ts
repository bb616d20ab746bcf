/** The texts of the figure that compares the three architectures. */
import de from '#content/i18n/figure-architecture.de.json' with { type: 'json' };
import en from '#content/i18n/figure-architecture.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const architectureTexts = (lang: Lang) => textsFor(lang, { de, en });
