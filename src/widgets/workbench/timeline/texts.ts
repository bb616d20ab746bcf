/** The texts of the timeline. */
import de from '#content/i18n/timeline.de.json' with { type: 'json' };
import en from '#content/i18n/timeline.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { type Texts, textsFor } from '#i18n/texts.ts';

export type TimelineText = keyof typeof de;

export function timelineTexts(lang: Lang): Texts<TimelineText> {
  return textsFor(lang, { de, en });
}
