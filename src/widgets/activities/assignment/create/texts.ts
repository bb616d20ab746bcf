import de from '#content/i18n/assignment-create.de.json' with { type: 'json' };
import en from '#content/i18n/assignment-create.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

/** Returns the texts of the page "Create an assignment". */
export const createAssignmentTexts = (lang: Lang) => textsFor(lang, { de, en });
