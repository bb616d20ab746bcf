/**
 * Plans which modules share a chunk, from the import graph alone; `chunks.ts` calls it for the client's bundle.
 * Modules that the same downloads need begin in one chunk. That alone gives a lab over a hundred small files, so two
 * chunks are merged where the requests saved outweigh the code that some download then gets without needing it.
 */
import { reachable } from './graph.ts';

export interface Module {
  /** Bytes of source without comments and imports, which is about five times the gzipped size. */
  readonly size: number;
  readonly imports: readonly string[];
  /** Only the downloads that need it may get it, as for an island, a page's script or a style sheet. */
  readonly isExclusive: boolean;
}

/** A set of modules that the browser requests at one time, such as an island or a dynamic import. */
export interface Download {
  readonly needs: ReadonlySet<string>;
  /** The modules that are certain to have been loaded before. */
  readonly has: ReadonlySet<string>;
  /** How much a byte of this download counts, compared with one of another download. */
  readonly weight: number;
  /** How many bytes it may get that it does not need. */
  readonly spare: number;
}

interface Chunk {
  readonly modules: string[];
  readonly imports: Set<Chunk>;
  size: number;
  isExclusive: boolean;
  /** One bit for each download after which the browser has this chunk. */
  loadedBy: bigint;
  /** The same for the downloads that request it themselves. */
  requestedBy: bigint;
}

/** On a slow device, a request takes about as long as this many further bytes of source. */
const REQUEST_SIZE = 12_000;
/** The highest cost of a merge in each round, as a share of what it saves. The cheapest get the spare room first. */
const PRICE_LIMITS = [0, 0.01, 0.03, 0.1, 0.3, 0.6, 1, 1];

function indexesIn(bits: bigint): number[] {
  const digits = bits.toString(2);
  return Array.from(digits.matchAll(/1/g), ({ index }) => digits.length - 1 - index);
}

function firstChunks(modules: ReadonlyMap<string, Module>, downloads: readonly Download[]): Set<Chunk> {
  const bitsOf = (test: (download: Download) => boolean): bigint =>
    downloads.reduceRight((bits, download) => 2n * bits + BigInt(test(download)), 0n);
  const groups = Map.groupBy(modules.keys(), (id) =>
    bitsOf(({ needs, has }) => needs.has(id) || has.has(id)),
  );
  const chunkOf = new Map<string, Chunk>();
  for (const [loadedBy, ids] of groups) {
    const chunk: Chunk = {
      modules: ids,
      imports: new Set(),
      size: ids.reduce((total, id) => total + (modules.get(id)?.size ?? 0), 0),
      isExclusive: ids.some((id) => modules.get(id)?.isExclusive),
      loadedBy,
      requestedBy: bitsOf(({ needs, has }) => ids.some((id) => needs.has(id) && !has.has(id))),
    };
    for (const id of ids) chunkOf.set(id, chunk);
  }
  for (const [id, chunk] of chunkOf)
    for (const other of modules.get(id)?.imports ?? []) chunk.imports.add(chunkOf.get(other) ?? chunk);
  return new Set(chunkOf.values());
}

/** The chunks that would reach further downloads through a merge of `a` and `b`: these two, and some of their imports. */
function affectedBy(a: Chunk, b: Chunk): Set<Chunk> {
  const loadedBy = a.loadedBy | b.loadedBy;
  const isLoadedByMore = (chunk: Chunk): boolean =>
    chunk.loadedBy !== loadedBy && (chunk.loadedBy & loadedBy) === loadedBy;
  return reachable([a, b], ({ imports }) => imports.values().filter((chunk) => !isLoadedByMore(chunk)));
}

/** Returns the modules of each chunk. No two chunks import each other. */
export function planChunks(modules: ReadonlyMap<string, Module>, downloads: readonly Download[]): string[][] {
  const chunks = firstChunks(modules, downloads);
  const spare = downloads.map((download) => download.spare);
  const weightOf = (bits: bigint): number =>
    indexesIn(bits).reduce((total, index) => total + (downloads[index]?.weight ?? 0), 0);
  const addedUsers = (chunk: Chunk, a: Chunk, b: Chunk): bigint =>
    (a.requestedBy | b.requestedBy) & ~chunk.loadedBy;

  function isPossible(affected: ReadonlySet<Chunk>, a: Chunk, b: Chunk): boolean {
    const left = [...spare];
    return affected.values().every((chunk) => {
      const liesBetween = chunk !== a && chunk !== b && (chunk.imports.has(a) || chunk.imports.has(b));
      if (liesBetween || (chunk.isExclusive && chunk.loadedBy !== (chunk.loadedBy | a.loadedBy | b.loadedBy)))
        return false;
      for (const index of indexesIn(addedUsers(chunk, a, b))) left[index] = (left[index] ?? 0) - chunk.size;
      return left.every((bytes) => bytes >= 0);
    });
  }

  function priceOf(a: Chunk, b: Chunk, limit: number): number {
    const both = a.requestedBy & b.requestedBy;
    if (both === 0n || a === b) return Infinity;
    const saved = REQUEST_SIZE * weightOf(both);
    const shareOf = (chunk: Chunk): number =>
      ((chunk.size + (chunk === a || chunk === b ? 0 : REQUEST_SIZE)) * weightOf(addedUsers(chunk, a, b))) /
      saved;
    if (shareOf(a) + shareOf(b) > limit) return Infinity;
    const affected = affectedBy(a, b);
    return isPossible(affected, a, b)
      ? affected.values().reduce((total, chunk) => total + shareOf(chunk), 0)
      : Infinity;
  }

  function merge(a: Chunk, b: Chunk): void {
    const changes = Array.from(affectedBy(a, b), (chunk) => ({ chunk, users: addedUsers(chunk, a, b) }));
    const loadedBy = a.loadedBy | b.loadedBy;
    for (const { chunk, users } of changes) {
      for (const index of indexesIn(users)) spare[index] = (spare[index] ?? 0) - chunk.size;
      chunk.loadedBy |= loadedBy;
      chunk.requestedBy |= users;
    }
    b.modules.push(...a.modules);
    b.size += a.size;
    b.isExclusive ||= a.isExclusive;
    b.requestedBy |= a.requestedBy;
    for (const other of a.imports) b.imports.add(other);
    chunks.delete(a);
    for (const { imports } of chunks) if (imports.delete(a)) imports.add(b);
  }

  for (const limit of PRICE_LIMITS)
    for (const chunk of [...chunks].sort((a, b) => a.size - b.size)) {
      const offers = Array.from(chunks, (into) => ({ into, price: priceOf(chunk, into, limit) }));
      const best = offers.reduce((a, b) => (b.price < a.price ? b : a));
      if (best.price <= limit) merge(chunk, best.into);
    }
  return Array.from(chunks, (chunk) => chunk.modules);
}
