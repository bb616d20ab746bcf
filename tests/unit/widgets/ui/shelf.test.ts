import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Shelf } from '../../../../src/widgets/ui/files/shelf.ts';
import { refusedEntries } from '../../../../src/widgets/ui/frame/unsaved.ts';

const shelf = new Shelf('quorate.test');
const stored = new Map();

beforeEach(() => {
  vi.stubGlobal('dispatchEvent', () => true);
  vi.stubGlobal('localStorage', {
    getItem: (key) => stored.get(key) ?? null,
    setItem: (key, text) => stored.set(key, text),
    removeItem: (key) => stored.delete(key),
  });
});

afterEach(() => {
  vi.unstubAllGlobals();
  stored.clear();
  refusedEntries.clear();
});

describe('a document store', () => {
  it('keeps the order when a document is rewritten or another is removed', () => {
    for (const id of ['a', 'b', 'c', 'a']) shelf.write(id, `text of ${id}`, 'file.json');
    shelf.remove('b');
    expect(shelf.ids().map((id) => shelf.read(id))).toEqual(['text of a', 'text of c']);
    expect(shelf.read('b')).toBeUndefined();
  });

  it('keeps a document that the browser refuses, and offers it for export', () => {
    localStorage.setItem = () => {
      throw new Error('full');
    };
    expect(shelf.write('a', 'text', 'file.json')).toBe(false);
    expect([shelf.ids(), shelf.read('a')]).toEqual([['a'], 'text']);
    expect(refusedEntries.get(shelf.keyOf('a')).fileName).toBe('file.json');
  });
});
