import { useEffect, useState } from 'preact/hooks';
import { onAddressChange, partInAddress } from '../../ui/frame/address.ts';
import type { Fields } from '../../ui/frame/fragment.ts';

/**
 * Returns the fields stored under `name` in the URL fragment: undefined before hydration, null if there is no such
 * entry, and an empty object if it is damaged.
 */
export function useFragmentFields(name: string) {
  const [fields, setFields] = useState<Fields | null>();
  useEffect(() => {
    const read = () => {
      const part = partInAddress(name);
      if (part.kind === 'absent') setFields(null);
      else setFields(part.kind === 'fields' ? part.fields : {});
    };
    read();
    return onAddressChange(read);
  }, []);
  return fields;
}
