/** A program's resumable state: plain JSON stored in the World, so that a waiting program can continue in a copy. */

/** State by kind. Programs add their own kinds by declaration merging. */
export interface MemoryMap {
  /** For programs that need only their arguments to resume. */
  begun: Record<never, never>;
}

export type MemoryKind = keyof MemoryMap & string;
type MemoryTable = { readonly [K in MemoryKind]: { readonly kind: K } & MemoryMap[K] };
export type MemoryOf<K extends MemoryKind> = MemoryTable[K];
export type Memory = MemoryTable[MemoryKind];

/** Narrows a saved state to the given kind. */
export function isMemory<K extends MemoryKind>(memory: Memory | undefined, kind: K): memory is MemoryOf<K> {
  return memory?.kind === kind;
}
