/** Keeps the demo's position and the page's URL in sync. */
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { partInAddress, writeAnchor, writePart } from '../../ui/frame/address.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { initialPart, savePart } from '../../ui/frame/saved-part.ts';

/**
 * Returns the demo's fields from the URL fragment or saved state that the page opened with, or from a link followed
 * since.
 */
export function useLinkedFields(name: string, isLinkable: boolean): Fields | undefined {
  const [fields, setFields] = useState<Fields>();
  useLayoutEffect(() => {
    if (!isLinkable) return undefined;
    const first = initialPart(name);
    if (first.kind === 'fields') setFields(first.fields);
    const onLink = ({ newURL }: HashChangeEvent): void => {
      const part = partInAddress(name);
      // A link to a heading keeps the demo's fields in the URL, but must not apply them again.
      if (part.kind === 'fields' && newURL.includes(`${name}=`)) setFields({ ...part.fields });
    };
    addEventListener('hashchange', onLink);
    return () => removeEventListener('hashchange', onLink);
  }, []);
  return fields;
}

/**
 * Writes the demo's position to the URL whenever it changes. `position` is undefined while the demo loads, and after
 * the viewer has taken control or a step has failed (`isOffScript`).
 */
export function usePositionInUrl(name: string, position: Fields | undefined, isOffScript: boolean): void {
  const isOpening = useRef(true);
  useEffect(() => {
    if (position && !isOpening.current) {
      // Delete the saved run, so that a reload does not bring back the viewer's discarded changes.
      savePart(name, undefined);
      writeAnchor(name);
      writePart(name, position);
    }
    if (position || isOffScript) isOpening.current = false;
  }, [JSON.stringify(position), isOffScript]);
}
