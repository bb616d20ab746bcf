/** The texts of the figures on replication and data loss. */
import de from '#content/i18n/figure-replication.de.json' with { type: 'json' };
import en from '#content/i18n/figure-replication.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const replicationTexts = (lang: Lang) => textsFor(lang, { de, en });
