/** Tells whoever asks about the things of one kind that a page has made, also those made before the question. */

export interface Announced<Thing> {
  add(thing: Thing): void;
  /** Calls back for each, now and later. Gives the way to stop. */
  each(listener: (thing: Thing) => void): () => void;
}

export function announced<Thing>(): Announced<Thing> {
  const things: Thing[] = [];
  const listeners = new Set<(thing: Thing) => void>();
  return {
    add(thing) {
      things.push(thing);
      for (const listener of listeners) listener(thing);
    },
    each(listener) {
      for (const thing of things) listener(thing);
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
