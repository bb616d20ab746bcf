/** The texts of the figures on copy-on-write and snapshots. */
import de from '#content/i18n/figure-snapshot.de.json' with { type: 'json' };
import en from '#content/i18n/figure-snapshot.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const snapshotTexts = (lang: Lang) => textsFor(lang, { de, en });
