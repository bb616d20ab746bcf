/** Keyboard navigation in the resource tree, following the ARIA tree pattern. */
import type { TreeItem } from './item.ts';

/** The entries that are not inside a collapsed parent. */
export function visibleItems(items: readonly TreeItem[], folded: ReadonlySet<string>): TreeItem[] {
  const hidden = new Set<string>();
  return items.filter(({ id, parent }) => {
    const isHidden = parent !== undefined && (folded.has(parent) || hidden.has(parent));
    if (isHidden) hidden.add(id);
    return !isHidden;
  });
}

type TreeMove = { readonly kind: 'select'; readonly id: string } | { readonly kind: 'toggle' };

const TOGGLE: TreeMove = { kind: 'toggle' };

/**
 * Handles the left and right arrow keys. Right expands the entry, then moves to its first child; Left collapses it,
 * then moves to its parent.
 */
function moveHorizontally(key: string, item: TreeItem, next: TreeItem | undefined, isFolded: boolean) {
  const isOpen = item.hasChildren && !isFolded;
  if (key === 'ArrowLeft') return isOpen ? TOGGLE : goTo(item.parent);
  if (isOpen) return goTo(next?.id);
  return item.hasChildren ? TOGGLE : undefined;
}

function goTo(id: string | undefined): TreeMove | undefined {
  return id === undefined ? undefined : { kind: 'select', id };
}

/**
 * Type-ahead: finds the next entry whose label starts with the typed text, wrapping around. Repeating one letter
 * cycles through its matches; a longer prefix may match the current entry.
 */
export function typeAheadTarget(
  typed: string,
  visible: readonly TreeItem[],
  selected: string,
): string | undefined {
  const wanted = typed.toLowerCase();
  const isOneLetter = [...wanted].every((letter) => letter === wanted[0]);
  const from = visible.findIndex(({ id }) => id === selected) + (isOneLetter ? 1 : 0);
  const prefix = isOneLetter ? wanted.slice(0, 1) : wanted;
  const searchOrder = [...visible.slice(from), ...visible.slice(0, from)];
  return searchOrder.find(({ label }) => label.toLowerCase().startsWith(prefix))?.id;
}

/** Returns the move for a key, or undefined if the key has no effect. */
export function moveInTree(
  key: string,
  visible: readonly TreeItem[],
  selected: string,
  folded: ReadonlySet<string>,
): TreeMove | undefined {
  const at = visible.findIndex(({ id }) => id === selected);
  const item = visible[at];
  if (!item) return undefined;
  switch (key) {
    case 'ArrowRight':
    case 'ArrowLeft':
      return moveHorizontally(key, item, visible[at + 1], folded.has(selected));
    case 'ArrowDown':
      return goTo(visible[at + 1]?.id);
    case 'ArrowUp':
      return goTo(visible[at - 1]?.id);
    case 'Home':
      return goTo(visible[0]?.id);
    case 'End':
      return goTo(visible.at(-1)?.id);
    default:
      return undefined;
  }
}
