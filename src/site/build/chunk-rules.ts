/** Assigns modules to chunks by rules on the import graph. `chunks.ts` has the site's rules. */

interface ModuleInfo {
  readonly code: string | null;
  readonly isEntry: boolean;
  readonly importedIds: readonly string[];
  readonly importers: readonly string[];
}

export interface ModuleGraph {
  getModuleInfo(id: string): ModuleInfo | null;
}

/** A rule takes the modules that meet all of its conditions. Only static imports count. */
export interface ChunkRule {
  readonly chunk: string;
  /** One of these entry points imports the module. */
  readonly from: readonly string[];
  /** One of these entry points imports it too. */
  readonly alsoFrom?: readonly string[];
  /** The module's path matches. */
  readonly path?: RegExp;
  /** No island or page script imports the module. */
  readonly isLazy?: true;
  /** Each one that does also imports a module whose path matches, so that no other widget grows. */
  readonly onlyWith?: RegExp;
  /** The module is too small for a request of its own, and brings no further package or style sheet. */
  readonly isTiny?: true;
}

/** In characters, without block comments. */
const TINY_LENGTH = 1000;
/** These never import the site's code. */
const PACKAGE_OR_STYLE = /\/node_modules\/|\.css$/;

export function reachable(
  roots: readonly string[],
  next: (id: string) => readonly string[] | undefined,
): Set<string> {
  const found = new Set(roots);
  for (const id of found) for (const other of next(id) ?? []) found.add(other);
  return found;
}

export function cached<Value>(compute: (id: string) => Value): (id: string) => Value {
  const values = new Map<string, Value>();
  return (id) => {
    const value = values.get(id) ?? compute(id);
    values.set(id, value);
    return value;
  };
}

/** Returns a function that gives the chunk of the first rule that takes a module. */
export function chunkFinder(
  rules: readonly ChunkRule[],
  graph: ModuleGraph,
  projectRoot = '',
): (id: string) => string | undefined {
  const infoOf = cached((id) => graph.getModuleInfo(id));
  const importsOf = cached((id) => infoOf(id)?.importedIds ?? []);
  const closureOf = cached((id) => reachable([id], importsOf));
  const islandsOf = cached((id) =>
    [...reachable([id], (one) => infoOf(one)?.importers)].filter((one) => infoOf(one)?.isEntry),
  );
  const matches = (pattern: RegExp, id: string): boolean => pattern.test(id.replace(projectRoot, ''));
  const lengthOf = (id: string): number => (infoOf(id)?.code ?? '').replace(/\/\*.*?\*\//gs, '').length;

  function takes(
    id: string,
    { from, alsoFrom, path, isLazy, onlyWith, isTiny }: ChunkRule,
    index: number,
  ): boolean {
    if (path && !matches(path, id)) return false;
    if (!from.some((root) => closureOf(root).has(id))) return false;
    if (alsoFrom && !alsoFrom.some((root) => closureOf(root).has(id))) return false;
    if (isTiny && lengthOf(id) > TINY_LENGTH) return false;
    if (isLazy) return islandsOf(id).length === 0;
    if (onlyWith)
      return islandsOf(id).every((island) => [...closureOf(island)].some((one) => matches(onlyWith, one)));
    // Any widget may load this chunk. It imports only earlier ones, because folders alone could form a cycle.
    return importsOf(id).every(
      (other) => ruleIndexOf(other) <= index || (!isTiny && matches(PACKAGE_OR_STYLE, other)),
    );
  }

  const indexes = new Map<string, number>();
  function ruleIndexOf(id: string): number {
    const known = indexes.get(id);
    if (known !== undefined) return known;
    // Ends the recursion if modules import each other.
    indexes.set(id, 0);
    const found = infoOf(id)?.isEntry ? -1 : rules.findIndex((rule, index) => takes(id, rule, index));
    const index = found < 0 ? rules.length : found;
    indexes.set(id, index);
    return index;
  }

  return (id) => rules[ruleIndexOf(id)]?.chunk;
}

/** The files of a bundle by name. Only scripts have imports. */
export type Bundle = Readonly<
  Record<string, { readonly fileName: string; readonly imports?: readonly string[] }>
>;

/** @throws if chunks import each other, because one of them would run before its imports are initialised. */
export function assertNoCycle(bundle: Bundle): void {
  const importsOf = (file: string): readonly string[] => bundle[file]?.imports ?? [];
  const cyclic = Object.keys(bundle).filter((file) => reachable(importsOf(file), importsOf).has(file));
  if (cyclic.length > 0)
    throw new Error(
      `Chunks import each other: ${cyclic.join(', ')}. Change the rules in src/site/build/chunks.ts.`,
    );
}
