/** Names the planned chunks for `chunks.ts`, so that the browser's network panel shows what each file holds. */
import { posix } from 'node:path';
import type { ModuleInfo } from 'rolldown';
import type { Module } from './chunk-plan.ts';

/** `…/src/shell/programs/qm.ts` is in `shell`, `…/node_modules/zod/core.js` in `zod`, and `…/src/widgets/ui/a.ts` in `ui`. */
const AREA = /.*\/(?:node_modules\/(?:@[^/]+\/)?|src\/(?:widgets\/)?|content\/)([^/.]+)/;

/** A chunk is named after the island or dynamic import that it serves, or else after the area with most of its code. */
export function chunkNames(
  chunks: readonly (readonly string[])[],
  graph: ReadonlyMap<string, ModuleInfo>,
  modules: ReadonlyMap<string, Module>,
): ReadonlyMap<string, string> {
  const sizeOf = (ids: readonly string[]): number =>
    ids.reduce((total, id) => total + (modules.get(id)?.size ?? 0), 0);
  const counts = new Map<string, number>();
  const names = new Map<string, string>();
  for (const ids of chunks.toSorted((a, b) => sizeOf(b) - sizeOf(a))) {
    const imported = ids.filter((id) => graph.get(id)?.dynamicImporters.length);
    const served =
      ids.find((id) => graph.get(id)?.isEntry) ?? (imported.length === 1 ? imported[0] : undefined);
    const areas = [...Map.groupBy(ids, (id) => AREA.exec(id)?.[1] ?? 'shared')];
    const [[area = ''] = []] = areas.sort(([, a], [, b]) => sizeOf(b) - sizeOf(a));
    const name = served
      ? posix.basename(served.replace(/\?.*|\/index\.ts$|\.tsx?$/g, '')).replace(/[^\w.-]/g, '')
      : area;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    for (const id of ids) names.set(id, count > 1 ? `${name}-${count}` : name);
  }
  return names;
}
