/** The texts around a cluster picture. Pages pass them as props, so no script contains them. */
import de from '#content/i18n/cluster.de.json' with { type: 'json' };
import en from '#content/i18n/cluster.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { tableFor } from '#i18n/texts.ts';

export function clusterTextTable(lang: Lang): typeof en {
  return tableFor(lang, { de, en });
}
