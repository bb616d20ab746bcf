/** Lets the processes of a run share the slow results that `vitest.config.ts` names, as those of a build do. */
import { resolve } from 'node:path';
import { setResultStore } from '#course/base/build-results.ts';
import { folderStore } from '#tools/build/folder-store.ts';

const NAMES = process.env.QUORATE_SHARED_RESULTS?.split(' ') ?? [];

function isShared(key: string): boolean {
  const [name, path] = JSON.parse(key);
  // Tests write exercises of their own, and some change them under the same path.
  return NAMES.includes(name) && (name !== 'exercise' || resolve(path).startsWith(resolve('labs')));
}

const folder = process.env.QUORATE_TEST_RESULTS;
if (folder) {
  const { read, write } = folderStore(folder);
  setResultStore({
    read: (key) => (isShared(key) ? read(key) : undefined),
    write: (key, value) => isShared(key) && write(key, value),
  });
}
