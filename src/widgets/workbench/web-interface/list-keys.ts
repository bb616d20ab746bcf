/** Keyboard navigation in lists, menus and toolbars. */

const PAGE_ROWS = 10;

/**
 * Returns the index to move to when a navigation key is pressed at index `at`, or undefined for other keys. `axis`
 * selects the arrow keys that apply.
 */
export function indexAfterKey(
  key: string,
  at: number,
  count: number,
  axis: 'vertical' | 'horizontal' = 'vertical',
): number | undefined {
  const arrows =
    axis === 'vertical'
      ? { ArrowUp: at - 1, ArrowDown: at + 1, PageUp: at - PAGE_ROWS, PageDown: at + PAGE_ROWS }
      : { ArrowLeft: at - 1, ArrowRight: at + 1 };
  const targets: Partial<Record<string, number>> = { Home: 0, End: count - 1, ...arrows };
  const target = targets[key];
  return target === undefined || count === 0 ? undefined : Math.max(0, Math.min(count - 1, target));
}

/** Moves the focus among the entries of the element that handles the event. Returns the entry that got it. */
export function moveFocus(
  event: KeyboardEvent & { readonly currentTarget: HTMLElement },
  selector: string,
  axis: 'vertical' | 'horizontal',
): HTMLElement | undefined {
  const entries = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)].filter((entry) =>
    entry.checkVisibility(),
  );
  const at = entries.findIndex((entry) => entry.matches(':focus'));
  const next = entries[indexAfterKey(event.key, at, entries.length, axis) ?? -1];
  if (!next) return undefined;
  event.preventDefault();
  next.focus();
  return next;
}
