/**
 * Maps the corosync ring ids in a recording to the simulator's. They differ between runs, so they only have to
 * correspond one to one.
 */

const RING_ID = /(?<=Ring ID:\s+)(\d+)\.([0-9a-f]+)$/gm;

/** Pairs each recorded ring id with the simulated one, for one scenario. */
export class RingPairs {
  readonly #actualOf = new Map<string, string>();
  readonly #expectedOf = new Map<string, string>();

  /**
   * Pairs a recorded (`expected`) with a simulated (`actual`) ring id. Returns false if the part before the dot (the
   * lowest node id) differs, or if either is already paired with another id.
   */
  accept(expected: string, actual: string): boolean {
    if (expected.split('.')[0] !== actual.split('.')[0]) return false;
    const known = this.#actualOf.get(expected) ?? this.#expectedOf.get(actual);
    if (known === undefined) {
      this.#actualOf.set(expected, actual);
      this.#expectedOf.set(actual, expected);
      return true;
    }
    return this.#actualOf.get(expected) === actual && this.#expectedOf.get(actual) === expected;
  }

  /** Replaces each ring id in `actual` with its recorded counterpart, if the two can be paired. */
  align(expected: string, actual: string): string {
    const wanted = [...expected.matchAll(RING_ID)].map(([id]) => id);
    let index = 0;
    return actual.replace(RING_ID, (id) => {
      const partner = wanted[index++];
      return partner !== undefined && this.accept(partner, id) ? partner : id;
    });
  }
}
