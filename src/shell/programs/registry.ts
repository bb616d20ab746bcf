/** The global table of all simulated programs, whose code is loaded on demand. */

import { catalog } from './catalog.ts';
import * as cluster from './families/cluster.ts';
import { ProgramTable } from './program-table.ts';

export const registry = new ProgramTable(Object.values(catalog)).add(cluster);

/** The words of a command line that could name a program. */
export function wordsIn(text: string): readonly string[] {
  return text.match(/[\w.-]+/g) ?? [];
}

/** Starts downloading the programs that `text` mentions. A failure is reported later, if one of them is really run. */
export function prefetchPrograms(text: string): void {
  registry.load(wordsIn(text)).catch(() => undefined);
}

/**
 * The program names of each family that is worth prefetching, beginning with the families that `words` mention. Ceph's
 * programs bring its rules, so they are included only if they are mentioned.
 */
export function familiesToPrefetch(words: readonly string[]): readonly (readonly string[])[] {
  const families = Object.values(catalog);
  const mentioned = words.flatMap((word) => families.filter(({ names }) => wordsIn(names).includes(word)));
  const others = families.filter((family) => family !== catalog.ceph);
  return [...new Set([...mentioned, ...others])].map(({ names }) => wordsIn(names));
}
