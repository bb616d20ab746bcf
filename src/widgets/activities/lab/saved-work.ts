/** Finds a lab's saved work from any page. The storage entries are those written by `frame/saved-part.ts`. */

import { readSessionStorage, writeSessionStorage } from '../../ui/browser/web-storage.ts';
import { inRootLanguage } from '../../ui/frame/page-path.ts';
import { workId } from '../../ui/frame/saved-part.ts';
import { progressStore } from '../../ui/progress/store.ts';

const keyOf = (path: string, name: string) => `quorate-kept ${path} ${name}`;

/**
 * Moves a lab's saved work from its lesson's path, where the first release stored it, to the lab's path, unless newer
 * work is there. Returns whether it moved anything.
 */
export function moveLessonWork(name: string, lessonPath: string, labPath: string): boolean {
  const from = keyOf(lessonPath, name);
  const to = keyOf(inRootLanguage(labPath), name);
  const work = readSessionStorage(from);
  if (work === null || readSessionStorage(to) !== null) return false;
  writeSessionStorage(to, work);
  const isMoved = readSessionStorage(to) === work;
  if (isMoved) writeSessionStorage(from, undefined);
  return isMoved;
}

/** Returns the URL that opens the lab with its saved work; undefined if there is none. */
export function resumeUrl(name: string, labPath: string): string | undefined {
  if (progressStore.get('runs', workId(labPath, name))) return labPath;
  const [openedWith, fragment] = readSessionStorage(keyOf(inRootLanguage(labPath), name))?.split('\n') ?? [];
  if (fragment === undefined) return undefined;
  // Work that began from a shared link is restored only if the URL includes the fragment.
  return openedWith === JSON.stringify({ kind: 'absent' }) ? labPath : `${labPath}${fragment}`;
}
