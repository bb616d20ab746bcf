/** Checks whether the audience can reach the course's address, from its text alone. No request is sent. */
import de from '../../content/i18n/address-check.de.json' with { type: 'json' };
import en from '../../content/i18n/address-check.en.json' with { type: 'json' };
import type { Lang } from '../i18n/language.ts';
import { textsFor } from '../i18n/texts.ts';
import { parsePublicAddress, reachOf } from '../widgets/ui/frame/public-address.ts';
import type { Mark } from './Check.tsx';

export const addressTexts = (lang: Lang) => textsFor(lang, { de, en });

/** Shortens an address for typing by removing the scheme, the fragment and the trailing slash. */
export function readableAddress(address: string): string {
  return address.replace(/^https?:\/\//, '').replace(/\/?(?:#.*)?$/, '');
}

/** `typed` is the public address as entered. Without a usable one, links lead to `ownRoot`. */
export function checkAddress(typed: string, ownRoot: string, lang: Lang): { mark: Mark; sentence: string } {
  const text = addressTexts(lang);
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
