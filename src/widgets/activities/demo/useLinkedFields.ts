import { useLayoutEffect, useState } from 'preact/hooks';
import { partInAddress } from '../../ui/frame/address.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import { initialPart } from '../../ui/frame/saved-part.ts';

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
