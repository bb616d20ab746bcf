/** Validates names of pools, datasets, snapshots and bookmarks (zfs_namecheck.c). */

/** Why a name is refused. */
export type NameProblem =
  | { readonly rule: 'name.too-long' }
  | { readonly rule: 'name.leading-slash' }
  | { readonly rule: 'name.trailing-slash' }
  | { readonly rule: 'name.empty-component' }
  | { readonly rule: 'name.character'; readonly character: string }
  | { readonly rule: 'name.several-delimiters' }
  | { readonly rule: 'name.self-reference' }
  | { readonly rule: 'name.parent-reference' }
  | { readonly rule: 'name.no-letter' }
  | { readonly rule: 'name.reserved' }
  | { readonly rule: 'name.snapshot-unexpected' }
  | { readonly rule: 'name.snapshot-missing' }
  | { readonly rule: 'name.bookmark-unexpected' }
  | { readonly rule: 'name.bookmark-missing' }
  | { readonly rule: 'name.percent' };

/** Maximum name length in bytes, including the terminating NUL. */
const MAX_LENGTH = 256;
/** The maximum length of a pool name, which must leave space for `/$ORIGIN@$ORIGIN`. */
const MAX_POOL_LENGTH = MAX_LENGTH - 2 - 2 * '$ORIGIN'.length;

const VALID_CHARACTER = /^[A-Za-z0-9\-_.: ]$/;
/** Prefixes reserved for vdev types. */
const RESERVED_PREFIXES = ['mirror', 'raidz', 'draid', 'spare'];

function byteLength(name: string): number {
  return new TextEncoder().encode(name).length;
}

/** Validates a pool name. With `isOpening`, for an existing pool, fewer names are reserved. */
export function poolNameProblem(name: string, isOpening = false): NameProblem | undefined {
  if (byteLength(name) >= MAX_POOL_LENGTH) return { rule: 'name.too-long' };
  const wrong = [...name].find((character) => !VALID_CHARACTER.test(character));
  if (wrong !== undefined) return { rule: 'name.character', character: wrong };
  if (!/^[A-Za-z]/.test(name)) return { rule: 'name.no-letter' };
  const isKind = ['mirror', 'raidz', 'draid'].includes(name);
  const isReserved = name === 'log' || RESERVED_PREFIXES.some((prefix) => name.startsWith(prefix));
  return isKind || (!isOpening && isReserved) ? { rule: 'name.reserved' } : undefined;
}

function componentProblem(component: string, next: string): NameProblem | undefined {
  const wrong = [...component].find((character) => !VALID_CHARACTER.test(character) && character !== '%');
  if (wrong !== undefined) return { rule: 'name.character', character: wrong };
  if (next !== '' && next !== '/') return undefined;
  if (component === '.') return { rule: 'name.self-reference' };
  return component === '..' ? { rule: 'name.parent-reference' } : undefined;
}

/** Checks the rules common to dataset, snapshot and bookmark names. */
function entityProblem(name: string): NameProblem | undefined {
  if (byteLength(name) >= MAX_LENGTH) return { rule: 'name.too-long' };
  if (name.startsWith('/')) return { rule: 'name.leading-slash' };
  let hasDelimiter = false;
  for (const match of name.matchAll(/([^/@#]*)([/@#]|$)/g)) {
    const [, component = '', next = ''] = match;
    const before = name.charAt(match.index - 1);
    if (next === '' && component === '' && before === '/') return { rule: 'name.trailing-slash' };
    const problem = componentProblem(component, next);
    if (problem) return problem;
    if (next === '@' || next === '#') {
      if (hasDelimiter) return { rule: 'name.several-delimiters' };
      hasDelimiter = true;
    }
    if (component === '') return { rule: 'name.empty-component' };
    if (next === '') return undefined;
    if (next === '/' && hasDelimiter) return { rule: 'name.trailing-slash' };
  }
  return undefined;
}

export type NamedType = 'filesystem' | 'volume' | 'snapshot' | 'bookmark';

/**
 * Validates a name for an object of one of these types.
 * @param isNew the object is being created, which forbids `%` (reserved for receives).
 */
export function datasetNameProblem(
  name: string,
  types: readonly NamedType[],
  isNew = false,
): NameProblem | undefined {
  const isOnly = (type: NamedType) => types.length === 1 && types[0] === type;
  const [hasAt, hasHash] = [name.includes('@'), name.includes('#')];
  if (hasAt && !types.includes('snapshot')) return { rule: 'name.snapshot-unexpected' };
  if (!hasAt && isOnly('snapshot')) return { rule: 'name.snapshot-missing' };
  if (hasHash && !types.includes('bookmark')) return { rule: 'name.bookmark-unexpected' };
  if (!hasHash && isOnly('bookmark')) return { rule: 'name.bookmark-missing' };
  if (isNew && name.includes('%')) return { rule: 'name.percent' };
  return entityProblem(name);
}
