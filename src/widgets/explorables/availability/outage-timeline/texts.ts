import de from '#content/i18n/outage-timeline.de.json' with { type: 'json' };
import en from '#content/i18n/outage-timeline.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../../../authoring.ts';

/** Returns the translated texts of the widget "Outages on a timeline". */
export const timelineTexts = (lang: Lang) => textsFor(lang, { de, en });
