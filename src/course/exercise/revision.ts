/** Determines which revision of a built-in exercise an assignment or attempt belongs to. */

/**
 * The revision assumed for work stored without one, by version 0.3.0 or earlier. It selects the oldest revision that
 * the course keeps, even if that is higher than 1.
 */
export const OLDEST_REVISION = 1;

/** Reads the revision from the saved fields of an attempt. */
export function revisionIn({ revision = '' }: Readonly<Record<string, string>>): number {
  return /^[1-9]\d{0,5}$/.test(revision) ? Number(revision) : OLDEST_REVISION;
}

/** Returns the wanted revision, or the newest by default. Undefined if the course does not have it. */
export function pickRevision<Item extends { readonly revision: number }>(
  items: readonly Item[],
  wanted?: number,
): Item | undefined {
  const numbers = items.map(({ revision }) => revision);
  const number = wanted === undefined ? Math.max(...numbers) : Math.max(wanted, Math.min(...numbers));
  return items.find(({ revision }) => revision === number);
}

/** The revision of an exam part. Undefined for a part without a run, which begins in the current revision. */
export function revisionOfPart(part: {
  readonly run?: string | undefined;
  readonly revision?: number | undefined;
}): number | undefined {
  return part.revision ?? (part.run === undefined ? undefined : OLDEST_REVISION);
}
