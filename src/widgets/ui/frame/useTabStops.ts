/** Of a list with arrow keys one entry is a stop of the Tab key. */
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';

/**
 * Makes the entries for which `isStop` holds reachable with Tab; all are drawn with `tabIndex={-1}`. It is done when the
 * picture stands: for the entry that has the focus a browser lays out the whole page, if anything else has changed.
 */
export function useTabStops(
  list: RefObject<HTMLElement>,
  entries: string,
  isStop: (entry: HTMLElement) => boolean,
): void {
  useEffect(() => {
    for (const entry of list.current?.querySelectorAll<HTMLElement>(entries) ?? []) {
      const tabIndex = isStop(entry) ? 0 : -1;
      if (entry.tabIndex !== tabIndex) entry.tabIndex = tabIndex;
    }
  });
}

/** The entry that is selected, in tabs and trees. */
export const isSelected = (entry: HTMLElement) => entry.ariaSelected === 'true';
