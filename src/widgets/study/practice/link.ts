/** The practice page's part of the URL: `start:1` for the round, or `puzzle:<key of the case>`. */
import { familyOfKey } from '../../../course/quiz/pictures/entry.ts';
import { partInAddress, writePart } from '../../ui/frame/address.ts';
import { formatFragment, parseFragment, withPart } from '../../ui/frame/fragment.ts';
import { publicAddress } from '../../ui/frame/public-address.ts';

const PART = 'practice';

export type View =
  { readonly kind: 'home' | 'damaged' | 'round' } | { readonly kind: 'puzzle'; readonly key: string };

export function viewInAddress(): View {
  const part = partInAddress(PART);
  if (part.kind === 'absent') return { kind: 'home' };
  const { start, puzzle: key = '' } = part.kind === 'fields' ? part.fields : {};
  if (familyOfKey(key)) return { kind: 'puzzle', key };
  return { kind: start === '1' ? 'round' : 'damaged' };
}

/** Makes a reload, or the way back from a lesson, return to this view. */
export function writeView(view: View): void {
  writePart(
    PART,
    view.kind === 'puzzle' ? { puzzle: view.key } : view.kind === 'round' ? { start: '1' } : null,
  );
}

export const puzzleLink = (key: string): string =>
  publicAddress(location.pathname + formatFragment(withPart(parseFragment(''), PART, { puzzle: key })));
