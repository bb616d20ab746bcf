/** A roving tabindex: in a list navigated with the arrow keys, only one entry is a tab stop. */
import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';

/**
 * Makes the entries for which `isStop` holds reachable with Tab; render all of them with `tabIndex={-1}`. It runs
 * after paint, because changing the focused entry's tabindex forces a page layout if other changes are pending.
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

/** An `isStop` for tabs and trees, which picks the selected entry. */
export const isSelected = (entry: HTMLElement) => entry.ariaSelected === 'true';
