/** Names the planned chunks for `chunks.ts`, so that the browser's network panel shows what each file holds. */
import { posix } from 'node:path';
import type { ModuleInfo } from 'rolldown';
import type { Module } from './chunk-plan.ts';

/** `…/src/shell/programs/qm.ts` is in `shell`, `…/node_modules/zod/core.js` in `zod`, and `…/src/widgets/ui/a.ts` in `ui`. */
const AREA = /.*\/(?:node_modules\/(?:@[^/]+\/)?|src\/(?:widgets\/)?|content\/)([^/.]+)/;
const areaOf = (id = ''): string => AREA.exec(id)?.[1] ?? 'shared';

/** A chunk is named after its island, after the one dynamic import that it mostly serves, or after the area with most of its code. */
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
    const areas = [...Map.groupBy(ids, areaOf)];
    const [[area = '', [largest = ''] = []] = []] = areas.sort(([, a], [, b]) => sizeOf(b) - sizeOf(a));
    const [imported, ...others] = ids.filter((id) => graph.get(id)?.dynamicImporters.length);
    const isOfImport =
      others.length === 0 && (areaOf(imported) === area || largest.includes('/node_modules/'));
    const served = ids.find((id) => graph.get(id)?.isEntry) ?? (isOfImport ? imported : undefined);
    const name = served
      ? posix.basename(served.replace(/\?.*|\/index\.ts$|\.tsx?$/g, '')).replace(/[^\w.-]/g, '')
      : area;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    for (const id of ids) names.set(id, count > 1 ? `${name}-${count}` : name);
  }
  return names;
}
