/** The texts of "My cluster". */
import de from '../../../../content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '../../../../content/i18n/my-cluster.en.json' with { type: 'json' };
import type { ClusterTexts } from '../../../course/inspect/sentences/names.ts';
import { type Lang, textsFor } from '../../ui/frame/texts.ts';

export function myClusterTexts(lang: Lang): ClusterTexts {
  return textsFor(lang, { de, en });
}
