import de from '../../../content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '../../../content/i18n/my-cluster.en.json' with { type: 'json' };
import { type Lang, languageFolder } from '../../i18n/language.ts';
import { textsFor } from '../../i18n/texts.ts';

export const inspectTexts = (lang: Lang) => textsFor(lang, { de, en });

/** A page's path on the site, such as `/en/how-to/grow-pool/`. */
export function sitePath(lang: Lang, page: string): string {
  return `/${languageFolder(lang)}${page}/`;
}
