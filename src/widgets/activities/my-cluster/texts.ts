/** The texts of "My cluster". */
import de from '../../../../content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '../../../../content/i18n/my-cluster.en.json' with { type: 'json' };
import type { Lang } from '../../../i18n/language.ts';
import { textsFor } from '../../../i18n/texts.ts';
import type { ClusterTexts } from '../../../my-cluster/sentences/names.ts';

export function myClusterTexts(lang: Lang): ClusterTexts {
  return textsFor(lang, { de, en });
}
