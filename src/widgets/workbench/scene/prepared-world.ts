/**
 * Loads the simulator state (World) that `site/worlds/PreparedWorld.astro` computed at build time from the page's
 * Start (its cluster and setup commands), so that the browser can skip the setup.
 */

import { type Task, waitFor } from '#course/base/task.ts';
import { unpackWorld } from '#course/start/packed-world.ts';
import { isSameStart, type Start } from '#course/start/start.ts';
import type { ShellWorld } from '#shell/types.ts';
import { isParsing, whenParsed } from '../../ui/browser/parsing.ts';

/** A precomputed World that was downloaded as a separate file. A lesson's demo uses this to keep the HTML small. */
export interface DownloadedWorld {
  readonly start: Start;
  readonly packed: string;
}

const unpacked = new WeakMap<Element, ShellWorld>();

/**
 * Returns the precomputed World for `start`. Returns undefined if there is none for that Start or the page's HTML is
 * truncated; the caller then runs the setup.
 */
export function* preparedWorld(start: Start, downloaded?: DownloadedWorld): Task<ShellWorld | undefined> {
  if (downloaded && isSameStart(downloaded.start, start)) return unpackWorld(downloaded.packed);
  if (typeof document === 'undefined') return undefined;
  if (isParsing()) yield* waitFor(whenParsed());
  const element = document.querySelector<HTMLElement>('script[data-prepared-start]');
  if (!element || !isSameStart(JSON.parse(element.dataset.preparedStart ?? ''), start)) return undefined;
  try {
    if (!unpacked.has(element)) unpacked.set(element, unpackWorld(element.textContent));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  return unpacked.get(element);
}
