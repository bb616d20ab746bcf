import de from '../../../content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '../../../content/i18n/my-cluster.en.json' with { type: 'json' };
import { languageFolder } from '../../i18n/language.ts';
import { type Lang, textsFor } from '../../i18n/texts.ts';

export const inspectTexts = (lang: Lang) => textsFor(lang, { de, en });

/** A page's path on the site, such as `/en/how-to/grow-pool/`. */
export function sitePath(lang: Lang, page: string): string {
  return `/${languageFolder(lang)}${page}/`;
}
