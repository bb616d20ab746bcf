/**
 * Holds a prerendered page's writes to storage back until it is opened. If an entry that it has used has changed by
 * then, the page drops its writes and reloads. Merely reading the saved progress does not count, because the record
 * changes all the time, and its store and `ownership.ts` follow the changes.
 */
import { PROGRESS_KEY_PREFIX } from '#widgets/ui/browser/storage-keys.ts';

export function guardPrerendering(): void {
  if (!('prerendering' in document && document.prerendering)) return;
  const { getItem, setItem, removeItem } = Storage.prototype;
  const entries: { storage: Storage; key: string; found: string | null; value: string | null }[] = [];
  const entryOf = (storage: Storage, key: string): (typeof entries)[number] => {
    let entry = entries.find((one) => one.storage === storage && one.key === key);
    if (!entry) {
      const found = getItem.call(storage, key);
      entry = { storage, key, found, value: found };
      entries.push(entry);
    }
    return entry;
  };
  Storage.prototype.getItem = function (key) {
    return entryOf(this, key).value;
  };
  Storage.prototype.setItem = function (key, value) {
    entryOf(this, key).value = String(value);
  };
  Storage.prototype.removeItem = function (key) {
    entryOf(this, key).value = null;
  };
  document.addEventListener('prerenderingchange', () => {
    const isOutdated = entries.some(
      ({ storage, key, found, value }) =>
        ![found, value].includes(getItem.call(storage, key)) &&
        (value !== found || !key.startsWith(PROGRESS_KEY_PREFIX)),
    );
    if (isOutdated) return location.reload();
    Object.assign(Storage.prototype, { getItem, setItem, removeItem });
    try {
      for (const { storage, key, found, value } of entries) {
        if (value === found) continue;
        if (value === null) storage.removeItem(key);
        else storage.setItem(key, value);
      }
    } catch {
      // Storage is full. A normal load finds that out for itself and says so.
      location.reload();
    }
  });
}
