/** Reads and writes the practice page's view in the URL: `start:1` or `puzzle:<key>`. An invalid value is `damaged`. */
import { familyOfKey } from '#course/quiz/pictures/entry.ts';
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

/** Stores the view in the URL, so that a reload or the Back button returns to it. */
export function writeView(view: View): void {
  writePart(
    PART,
    view.kind === 'puzzle' ? { puzzle: view.key } : view.kind === 'round' ? { start: '1' } : null,
  );
}

export const puzzleLink = (key: string): string =>
  publicAddress(location.pathname + formatFragment(withPart(parseFragment(''), PART, { puzzle: key })));
