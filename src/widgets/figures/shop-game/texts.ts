import de from '#content/i18n/figure-shop-game.de.json' with { type: 'json' };
import en from '#content/i18n/figure-shop-game.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../authoring.ts';

export function gameTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
