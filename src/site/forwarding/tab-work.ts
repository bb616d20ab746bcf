/** Moves what a tab has stored for a merged page to its successor. */

const PAGE_KEY = /^quorate-(kept|tab) /;

/**
 * @param from The old page below the language root, such as `availability/mttr`.
 * @param to The successor's page.
 * @param roots The paths under which both may be stored, such as `/course/` and `/course/en/`.
 */
export function moveTabWork(storage: Storage, from: string, to: string, roots: readonly string[]): void {
  const keys = Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
  for (const key of keys.filter((one) => PAGE_KEY.test(one))) {
    const root = roots.find((one) => key.includes(` ${one}${from}/ `));
    if (root === undefined) continue;
    const target = key.replace(`${root}${from}/ `, () => `${root}${to}/ `);
    if (storage.getItem(target) !== null) continue;
    storage.setItem(target, storage.getItem(key) ?? '');
    storage.removeItem(key);
  }
}
