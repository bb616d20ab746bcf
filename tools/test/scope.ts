/**
 * With `TEST_SCOPE=short`, a test that is repeated for each language, size or input device runs in fewer variants, and
 * a fuzzer tries fewer cases. `.ci/run` uses this when one machine has to run all parts.
 */
export function isShortRun(): boolean {
  const scope = process.env.TEST_SCOPE || 'full';
  if (scope !== 'short' && scope !== 'full')
    throw new Error(`TEST_SCOPE must be short or full. Got '${scope}'.`);
  return scope === 'short';
}

const SHARE_OF_CASES = 1 / 4;

/** The variants to test. A short run keeps those that `isKept` selects, by default the first. */
export function variantsOf<Variant>(
  all: readonly Variant[],
  isKept: (variant: Variant, index: number) => boolean = (_, index) => index === 0,
): readonly Variant[] {
  if (!isShortRun()) return all;
  const kept = all.filter(isKept);
  if (kept.length === 0) throw new Error('A short run must keep at least one variant of each test.');
  return kept;
}

/** The number of random cases to try. */
export const caseCount = (full: number): number => (isShortRun() ? Math.ceil(full * SHARE_OF_CASES) : full);
