/** Finds a lab's saved work from any page. The storage entries are those written by `frame/saved-part.ts`. */

import { readSessionStorage, writeSessionStorage } from '../../ui/browser/web-storage.ts';
import { inRootLanguage } from '../../ui/frame/page-path.ts';
import { workId } from '../../ui/frame/saved-part.ts';
import { recordStore } from '../../ui/record/store.ts';

const keyOf = (path: string, name: string) => `quorate-kept ${path} ${name}`;

/** The first release saved a lab's work under its lesson's path. Moves it, unless the lab page has newer work. */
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
export function resumeAddress(name: string, labPath: string): string | undefined {
  if (recordStore.get('runs', workId(labPath, name))) return labPath;
  const [openedWith, fragment] = readSessionStorage(keyOf(inRootLanguage(labPath), name))?.split('\n') ?? [];
  if (fragment === undefined) return undefined;
  // Work that continued from a link is not restored at the plain address.
  return openedWith === JSON.stringify({ kind: 'absent' }) ? labPath : `${labPath}${fragment}`;
}
