import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DocumentStore } from '#widgets/ui/files/document-store.ts';
import { refusedEntries } from '#widgets/ui/frame/unsaved.ts';

const store = new DocumentStore('quorate.test');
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
    for (const id of ['a', 'b', 'c', 'a']) store.write(id, `text of ${id}`, 'file.json');
    store.remove('b');
    expect(store.ids().map((id) => store.read(id))).toEqual(['text of a', 'text of c']);
    expect(store.read('b')).toBeUndefined();
  });

  it('keeps a document that the browser refuses, and offers it for export', () => {
    localStorage.setItem = () => {
      throw new Error('full');
    };
    expect(store.write('a', 'text', 'file.json')).toBe(false);
    expect([store.ids(), store.read('a')]).toEqual([['a'], 'text']);
    expect(refusedEntries.get(store.keyOf('a')).fileName).toBe('file.json');
  });
});
