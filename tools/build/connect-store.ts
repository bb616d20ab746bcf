/** Both processes of a build import this first, so that they share their results. */
import { setResultStore } from '#course/base/build-results.ts';
import { folderStore } from './folder-store.ts';

const folder = process.env.QUORATE_BUILD_RESULTS;
if (folder) setResultStore(folderStore(folder));
