/**
 * Combines the unavailabilities of several units. Works with U = 1 − A, because values of A with many nines lose
 * precision.
 */

/** Returns the unavailability of units in series, which must all work. A = Π Aᵢ, so U = 1 − Π(1 − Uᵢ). */
export function seriesUnavailability(unavailabilities: readonly number[]): number {
  const logAvailability = unavailabilities.reduce((total, u) => total + Math.log1p(-u), 0);
  return -Math.expm1(logAvailability);
}

/** Returns the unavailability of parallel units, of which one must work. U = Π Uᵢ. */
export function parallelUnavailability(unavailabilities: readonly number[]): number {
  return unavailabilities.reduce((total, u) => total * u, 1);
}

/**
 * Returns the unavailability of n units of which at least k (`required`) must work: the probability that more than n
 * − k are down. For equal units, A = Σ C(n,i) Aⁱ (1−A)ⁿ⁻ⁱ, i = k … n. Unequal units are handled by the usual
 * recursion over the units.
 */
export function kOfNUnavailability(unavailabilities: readonly number[], required: number): number {
  const tolerated = unavailabilities.length - required;
  // down[j]: probability that exactly j of the units seen so far are down
  let down = [1];
  for (const u of unavailabilities)
    down = Array.from(
      { length: down.length + 1 },
      (_, j) => (down[j] ?? 0) * (1 - u) + (down[j - 1] ?? 0) * u,
    );
  return down.slice(Math.max(0, tolerated + 1)).reduce((total, probability) => total + probability, 0);
}

/**
 * β-factor model: a share β of the failures hits all members at once. For equal units U ≈ β·u + ((1−β)·u)ⁿ. For
 * unequal members the common part is β·min(u), so a group is never worse than its best member.
 */
interface CommonCause {
  /** Unavailability that all members share. */
  readonly shared: number;
  /** Each member's remaining, independent unavailability. */
  readonly own: readonly number[];
}

/** Splits the unavailabilities of a redundant group by β (0 … 1). */
function splitCommonCause(unavailabilities: readonly number[], beta: number): CommonCause {
  const shared = unavailabilities.length === 0 ? 0 : beta * Math.min(...unavailabilities);
  return { shared, own: unavailabilities.map((u) => u - shared) };
}

/**
 * Unavailability of a redundant group with a common cause: β·u plus the group's U from independent failures, at most
 * 1.
 */
export function redundantUnavailability(
  unavailabilities: readonly number[],
  required: number,
  beta: number,
): number {
  const { shared, own } = splitCommonCause(unavailabilities, beta);
  const rest = required === 1 ? parallelUnavailability(own) : kOfNUnavailability(own, required);
  return Math.min(1, shared + rest);
}
