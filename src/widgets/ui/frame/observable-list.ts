/** An append-only list whose listeners receive every item, including those added before they subscribed. */

export interface ObservableList<Item> {
  add(item: Item): void;
  /** Calls the listener for each existing and future item. Returns a function that unsubscribes. */
  each(listener: (item: Item) => void): () => void;
}

export function observableList<Item>(): ObservableList<Item> {
  const items: Item[] = [];
  const listeners = new Set<(item: Item) => void>();
  return {
    add(item) {
      items.push(item);
      for (const listener of listeners) listener(item);
    },
    each(listener) {
      for (const item of items) listener(item);
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
}
