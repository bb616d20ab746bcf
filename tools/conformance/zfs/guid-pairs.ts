/** Maps the random GUIDs in a ZFS recording to the simulator's. */
import { GUID } from '../normalise-zfs.ts';

/**
 * Enforces a one-to-one mapping across all steps of a scenario. `#shown` maps recorded to simulated GUIDs, and
 * `#recorded` is its inverse.
 */
export class GuidPairs {
  readonly #shown = new Map<string, string>();
  readonly #recorded = new Map<string, string>();

  /** Whether the two GUIDs can denote the same pool, vdev or snapshot, given the pairs so far. */
  canPair(recorded: string, shown: string): boolean {
    const [known, other] = [this.#shown.get(recorded), this.#recorded.get(shown)];
    return known === undefined && other === undefined ? true : known === shown && other === recorded;
  }

  /** Pairs the GUIDs of two matching lines. Returns false if they contradict an earlier pair. */
  pairLines(recordedLine: string, shownLine: string): boolean {
    const [theirs, ours] = [recordedLine.match(GUID) ?? [], shownLine.match(GUID) ?? []];
    return theirs.every((recorded, at) => {
      const shown = ours[at] ?? '';
      if (!this.canPair(recorded, shown)) return false;
      this.#shown.set(recorded, shown);
      this.#recorded.set(shown, recorded);
      return true;
    });
  }
}
