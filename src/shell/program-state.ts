/** A program's resumable state: plain JSON stored in the World, so that a waiting program can continue in a copy. */

/** State by kind. Programs add their own kinds by declaration merging. */
export interface ProgramStateMap {
  /** An empty state, for programs that need only their arguments to resume. */
  begun: Record<never, never>;
}

export type ProgramStateKind = keyof ProgramStateMap & string;
type ProgramStateTable = { readonly [K in ProgramStateKind]: { readonly kind: K } & ProgramStateMap[K] };
export type ProgramStateOf<K extends ProgramStateKind> = ProgramStateTable[K];
export type ProgramState = ProgramStateTable[ProgramStateKind];

/** Narrows a saved state to the given kind. */
export function isProgramState<K extends ProgramStateKind>(
  state: ProgramState | undefined,
  kind: K,
): state is ProgramStateOf<K> {
  return state?.kind === kind;
}
