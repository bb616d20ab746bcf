import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { planChunks } from '#site/build/chunk-plan.ts';
import { reachable } from '#site/build/graph.ts';

/** Plans a graph in which each module that begins with a capital letter is an island and a download. */
function plan(imports, sizes = {}, spare = 5000) {
  const ids = [...new Set(Object.entries(imports).flat(2))];
  const modules = new Map(
    ids.map((id) => [
      id,
      { size: sizes[id] ?? 100, imports: imports[id] ?? [], isExclusive: /^[A-Z]/.test(id) },
    ]),
  );
  const islands = ids.filter((id) => modules.get(id).isExclusive);
  const needs = islands.map((id) => reachable([id], (one) => imports[one]));
  const chunks = planChunks(
    modules,
    needs.map((one) => ({ needs: one, has: new Set(), weight: 1, spare })),
  );
  const chunkOf = (id) => chunks.find((chunk) => chunk.includes(id));
  const next = (chunk) =>
    chunk.flatMap((id) => modules.get(id).imports.map(chunkOf)).filter((other) => other !== chunk);
  return {
    chunks,
    chunkOf,
    next,
    islands,
    needs,
    sizeOf: (list) => [...list].reduce((sum, id) => sum + modules.get(id).size, 0),
  };
}

const SITE = { Lab: ['frame', 'votes'], Terminal: ['frame', 'votes'], Calculator: ['frame'] };

it('merges a small module into a chunk that more islands load, but no large one', () => {
  expect(plan(SITE).chunkOf('votes').toSorted()).toEqual(['frame', 'votes']);
  expect(plan(SITE, { votes: 100_000 }, Infinity).chunkOf('votes')).toEqual(['votes']);
});

it('merges nothing that a download has no room for', () => {
  expect(plan(SITE, {}, 99).chunkOf('votes')).toEqual(['votes']);
});

it('gives the same chunks after a rename', () => {
  const renamed = JSON.parse(JSON.stringify(SITE).replaceAll('votes', 'quorum'));
  expect(plan(renamed).chunks.join('|')).toBe(plan(SITE).chunks.join('|').replace('votes', 'quorum'));
});

it('in any graph, chunks form no cycle, and an island gets no other island and at most its spare bytes', async () => {
  const lists = fc.array(fc.array(fc.nat(11), { maxLength: 3 }), { minLength: 17, maxLength: 17 });
  await fc.assert(
    fc.property(lists, fc.array(fc.nat(4000), { minLength: 12, maxLength: 12 }), (targets, bytes) => {
      const all = Object.fromEntries(
        targets.map((list, at) => [at < 12 ? `m${at}` : `I${at}`, list.map((to) => `m${to}`)]),
      );
      const used = reachable(Object.keys(all).slice(12), (id) => all[id]);
      const imports = Object.fromEntries([...used].map((id) => [id, all[id]]));
      const { chunks, chunkOf, next, islands, needs, sizeOf } = plan(
        imports,
        Object.fromEntries(bytes.map((size, at) => [`m${at}`, size])),
      );
      for (const chunk of chunks) expect(reachable(next(chunk), next).has(chunk)).toBe(false);
      for (const [at, island] of islands.entries()) {
        const loaded = [...reachable([chunkOf(island)], next)].flat();
        expect(loaded.filter((id) => islands.includes(id))).toEqual([island]);
        expect(sizeOf(loaded) - sizeOf(needs[at])).toBeLessThanOrEqual(5000);
      }
    }),
  );
});
