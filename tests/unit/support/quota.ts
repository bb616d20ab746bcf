/**
 * Returns a filter for generated cases that are cheap to describe and slow to play. It accepts a case unless each of
 * its traits has been in `times` accepted cases, so that rare cases are played and common ones are not repeated.
 */
export function quota(times: number): (traits: readonly string[]) => boolean {
  const counts = new Map<string, number>();
  const countOf = (trait: string): number => counts.get(trait) ?? 0;
  return (traits) => {
    if (traits.every((trait) => countOf(trait) >= times)) return false;
    for (const trait of new Set(traits)) counts.set(trait, countOf(trait) + 1);
    return true;
  };
}
