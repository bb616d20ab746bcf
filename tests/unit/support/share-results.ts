/** The built-in exercises, the questions and the played demo take seconds, so only one process of a run computes each. */
import { resolve } from 'node:path';
import { setResultStore } from '../../../src/course/base/build-results.ts';
import { folderStore } from '../../../tools/build/folder-store.ts';

/** The project `newer release` has another simulator, so it shares nothing that was simulated. */
const SIMULATED = process.execArgv.join().includes('add-newer-release')
  ? []
  : ['question', 'demo-steps', 'demo-power-cut', 'preset-run'];

/** Tests write other exercises, and some change them under the same path. */
function isShared(key: string): boolean {
  const [name, path] = JSON.parse(key);
  return name === 'exercise' ? resolve(path).startsWith(resolve('labs')) : SIMULATED.includes(name);
}

const folder = process.env.QUORATE_TEST_RESULTS;
if (folder) {
  const { read, write } = folderStore(folder);
  setResultStore({
    read: (key) => (isShared(key) ? read(key) : undefined),
    write: (key, value) => isShared(key) && write(key, value),
  });
}
