/** An append-only list whose listeners receive every item, including those added before they subscribed. */

export interface Announced<Thing> {
  add(thing: Thing): void;
  /** Calls the listener for each existing and future item. Returns a function that unsubscribes. */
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
