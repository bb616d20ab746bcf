import de from '#content/i18n/deck.de.json' with { type: 'json' };
import en from '#content/i18n/deck.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export const deckTexts = (lang: Lang) => textsFor(lang, { de, en });
export type DeckTexts = ReturnType<typeof deckTexts>;
