/**
 * Starlight's theme scripts cope with a missing `localStorage`, but throw when it is denied or full. This makes denied
 * storage look missing and drops Starlight's failed writes. Our own writes still fail, so that pages can say so.
 */
export function guardStorage(): void {
  try {
    localStorage.getItem('starlight-theme');
  } catch {
    Object.defineProperty(window, 'localStorage', { value: undefined, configurable: true });
  }
  const { setItem } = Storage.prototype;
  Storage.prototype.setItem = function (key, value) {
    try {
      setItem.call(this, key, value);
    } catch (error) {
      if (!key.startsWith('starlight-')) throw error;
    }
  };
}
