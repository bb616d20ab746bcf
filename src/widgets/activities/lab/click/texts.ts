/** Returns a lab's interface texts for Click mode, in which the learner uses the web interface instead of the shell. */
import de from '#content/i18n/lab-click.de.json' with { type: 'json' };
import en from '#content/i18n/lab-click.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export function clickTexts(lang: Lang): Texts<keyof typeof de> {
  return textsFor(lang, { de, en });
}
