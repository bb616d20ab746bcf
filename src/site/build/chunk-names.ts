/** Names the script files (chunks) that `chunks.ts` has planned, so that the browser's network panel shows what each holds. */
import { posix } from 'node:path';
import type { ModuleInfo } from 'rolldown';
import type { Module } from './chunk-plan.ts';

/** A module's area is its package or top folder: `shell` for `src/shell/…`, `ui` for `src/widgets/ui/…`, and `zod`. */
const AREA = /.*\/(?:node_modules\/(?:@[^/]+\/)?|src\/(?:widgets\/)?|content\/)([^/.]+)/;
const areaOf = (id = ''): string => AREA.exec(id)?.[1] ?? 'shared';

const fileNameOf = (id: string): string =>
  posix.basename(id.replace(/\?.*|\/index\.ts$|\.tsx?$/g, '')).replace(/[^\w.-]/g, '');

/** Maps each module's id to the name of its chunk. If several chunks have one name, the smaller ones get a number. */
export function chunkNames(
  chunks: readonly (readonly string[])[],
  graph: ReadonlyMap<string, ModuleInfo>,
  modules: ReadonlyMap<string, Module>,
): ReadonlyMap<string, string> {
  const sizeOf = (ids: readonly string[]): number =>
    ids.reduce((total, id) => total + (modules.get(id)?.size ?? 0), 0);
  const largestFirst = (a: readonly string[], b: readonly string[]): number => sizeOf(b) - sizeOf(a);

  /** The chunk's entry module, or its only lazily imported module, or else the area with most of its code. */
  function nameOf(ids: readonly string[]): string {
    const entry = ids.find((id) => graph.get(id)?.isEntry);
    if (entry) return fileNameOf(entry);
    const [inMainArea = ''] = [...Map.groupBy(ids, areaOf).values()].sort(largestFirst)[0] ?? [];
    const mainArea = areaOf(inMainArea);
    const [lazy, ...otherLazy] = ids.filter((id) => graph.get(id)?.dynamicImporters.length);
    const servesLazy = areaOf(lazy) === mainArea || inMainArea.includes('/node_modules/');
    return lazy && otherLazy.length === 0 && servesLazy ? fileNameOf(lazy) : mainArea;
  }

  const names = new Map<string, string>();
  for (const [name, namesakes] of Map.groupBy(chunks.toSorted(largestFirst), nameOf))
    for (const [at, ids] of namesakes.entries())
      for (const id of ids) names.set(id, at > 0 ? `${name}-${at + 1}` : name);
  return names;
}
