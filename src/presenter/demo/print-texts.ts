import de from '#content/i18n/print.de.json' with { type: 'json' };
import en from '#content/i18n/print.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { tableFor, textsFor } from '#i18n/texts.ts';

export const printTexts = (lang: Lang) => textsFor(lang, { de, en });

type StepOf<Key> = Key extends `${infer Id}.caption` ? Id : never;

/** Whether a step of the live demo has a title and a caption for its still. */
export const hasStillTexts = (id: string, lang: Lang): id is StepOf<keyof typeof en> =>
  `${id}.caption` in tableFor(lang, { de, en });
