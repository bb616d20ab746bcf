import { describe, expect, it } from 'vitest';
import type { TreeItem } from '#widgets/workbench/web-interface/tree/item.ts';
import { moveInTree, typeAheadTarget, visibleItems } from '#widgets/workbench/web-interface/tree/keys.ts';

const item = (id: string, level: number, parent?: string, hasChildren = false): TreeItem => ({
  id,
  label: id,
  level,
  kind: 'node',
  hasChildren,
  ...(parent === undefined ? {} : { parent }),
});
const items = [
  item('root', 1, undefined, true),
  item('a', 2, 'root', true),
  item('a1', 3, 'a'),
  item('b', 2, 'root', true),
  item('b1', 3, 'b'),
];

/** Presses the keys. Returns the selected item, followed by the collapsed ones. */
function walk(from: string, ...keys: readonly string[]) {
  const folded = new Set<string>();
  let selected = from;
  for (const key of keys) {
    const move = moveInTree(key, visibleItems(items, folded), selected, folded);
    if (move?.kind === 'select') selected = move.id;
    else if (move && !folded.delete(selected)) folded.add(selected);
  }
  return [selected, ...folded];
}

describe('keyboard navigation in the tree', () => {
  it.each([
    ['down and up stay inside', ['root', 'ArrowUp', 'ArrowDown', 'ArrowDown'], ['a1']],
    ['the ends', ['a', 'End', 'ArrowDown'], ['b1']],
    ['the beginning', ['b1', 'Home'], ['root']],
    ['right goes into what is open', ['a', 'ArrowRight', 'ArrowRight'], ['a1']],
    ['left goes up, then folds', ['a1', 'ArrowLeft', 'ArrowLeft'], ['a', 'a']],
    ['what is folded is passed over', ['a', 'ArrowLeft', 'ArrowDown'], ['b', 'a']],
    ['right opens again', ['a', 'ArrowLeft', 'ArrowRight', 'ArrowRight'], ['a1']],
    ['a folded root hides everything', ['root', 'ArrowLeft', 'ArrowDown'], ['root', 'root']],
    ['other keys mean nothing', ['a', 'x', 'Tab'], ['a']],
  ] as const)('%s', (_, [from, ...keys], end) => {
    expect(walk(from, ...keys)).toEqual(end);
  });

  it.each([
    ['a letter leads on', 'root', 'a', 'a'],
    ['the same one again to the next', 'a', 'a', 'a1'],
    ['round the end', 'b1', 'a', 'a'],
    ['more letters stay where they fit', 'b1', 'b1', 'b1'],
    ['or lead there', 'root', 'A1', 'a1'],
    ['what nobody is called leads nowhere', 'a', 'x', undefined],
  ] as const)('type-ahead: %s', (_, from, typed, to) => {
    expect(typeAheadTarget(typed, items, from)).toBe(to);
  });
});
