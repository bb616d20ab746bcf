/** Checks whether the audience can reach the course's URL, judging by the URL alone. No request is sent. */
import de from '#content/i18n/audience-address.de.json' with { type: 'json' };
import en from '#content/i18n/audience-address.en.json' with { type: 'json' };
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';
import { parsePublicAddress, reachOf } from '#widgets/ui/frame/public-address.ts';
import type { ChecklistStatus } from '../preparation/ChecklistItem.tsx';

export const publicUrlTexts = (lang: Lang) => textsFor(lang, { de, en });

/** Shortens a URL for typing by removing the scheme, the fragment and the trailing slash. */
export function readableUrl(address: string): string {
  return address.replace(/^https?:\/\//, '').replace(/\/?(?:#.*)?$/, '');
}

/**
 * Returns a checklist status and a message on who can reach the course's URL.
 * @param typed The public URL as the presenter entered it.
 * @param ownRoot The URL that links use if `typed` is empty or invalid.
 */
export function checkPublicUrl(
  typed: string,
  ownRoot: string,
  lang: Lang,
): { mark: ChecklistStatus; sentence: string } {
  const text = publicUrlTexts(lang);
  const publicRoot = parsePublicAddress(typed);
  const isEntered = typed.trim() !== '';
  const isMalformed = isEntered && !publicRoot;
  const address = publicRoot ?? ownRoot;
  const reach = reachOf(address);
  const sentences = [
    ...(isMalformed ? [text('malformed')] : []),
    text(reach, { address }),
    ...(reach === 'computer' ? [text(isEntered ? 'change' : 'enter')] : []),
  ];
  const mark = reach === 'computer' ? 'no' : isMalformed || reach === 'network' ? 'warning' : 'yes';
  return { mark, sentence: sentences.join(' ') };
}
