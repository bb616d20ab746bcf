import de from '#content/i18n/figure-shop-game.de.json' with { type: 'json' };
import en from '#content/i18n/figure-shop-game.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const gameTexts = (lang: Lang) => textsFor(lang, { de, en });
