/** The look with which a deck leaves this browser. */
import { parseColor } from '../details/accent.ts';
import { LOOK_PARTS, type LookPart, storedPresenter } from '../details/stored-details.ts';
import { type CustomDeck, isWithinLimits } from './deck.ts';

/**
 * Gives the deck the presenter's footer, colour and logo where it has none of its own, as its slides show it here.
 * `omitted` lists those that would make its file too large to be imported.
 */
export function withShownLook(plain: CustomDeck): { deck: CustomDeck; omitted: readonly LookPart[] } {
  const { logo, accent, footer } = storedPresenter();
  const shown = { logo, accent: parseColor(accent), footer: footer.trim() };
  const omitted: LookPart[] = [];
  let deck = plain;
  for (const part of LOOK_PARTS) {
    if (deck[part] !== undefined || !shown[part]) continue;
    const next = { ...deck, [part]: shown[part] };
    if (isWithinLimits(next)) deck = next;
    else omitted.push(part);
  }
  return { deck, omitted };
}
