/** Downloads the contents of the flash cards. */
import type { Lang } from '#i18n/language.ts';
import { loadFile } from '../quiz/load-bank.ts';

/** A card in the page's language. For commands and key figures, `term` is the front and `meaning` the back. */
export interface CardFace {
  /** Its id in the saved progress, such as `term/quorum`, `command/…` or `figure/…`. */
  readonly id: string;
  readonly term: string;
  /** The full form of the term if it is an abbreviation; otherwise empty. */
  readonly full: string;
  readonly meaning: string;
  /** The lesson that explains the term. */
  readonly lesson: { readonly id: string; readonly name: string; readonly href: string };
}

export const loadCardFaces = (lang: Lang): Promise<readonly CardFace[]> => loadFile(lang, 'cards');
