/** The texts of the figures that introduce Ceph. */
import de from '#content/i18n/figure-ceph.de.json' with { type: 'json' };
import en from '#content/i18n/figure-ceph.en.json' with { type: 'json' };
import { type Lang, textsFor } from '../authoring.ts';

export const cephTexts = (lang: Lang) => textsFor(lang, { de, en });
