/** Which revision of a built-in exercise an assignment or attempt belongs to. */

/**
 * Work that names no revision was stored by 0.3.0 or earlier, and belongs to the oldest revision that the course keeps.
 * That is not always number 1, so any lower number stands for it.
 */
export const OLDEST_REVISION = 1;

/** Of the saved fields of an attempt. */
export function revisionIn({ revision = '' }: Readonly<Record<string, string>>): number {
  return /^[1-9]\d{0,5}$/.test(revision) ? Number(revision) : OLDEST_REVISION;
}

/** The newest by default; undefined if the course does not have the wanted one. */
export function pickRevision<Item extends { readonly revision: number }>(
  items: readonly Item[],
  wanted?: number,
): Item | undefined {
  const numbers = items.map(({ revision }) => revision);
  const number = wanted === undefined ? Math.max(...numbers) : Math.max(wanted, Math.min(...numbers));
  return items.find(({ revision }) => revision === number);
}

/** Of a part of the exam. Undefined for one without a run, which begins in the current revision. */
export function revisionOfPart(part: {
  readonly run?: string | undefined;
  readonly revision?: number | undefined;
}): number | undefined {
  return part.revision ?? (part.run === undefined ? undefined : OLDEST_REVISION);
}
