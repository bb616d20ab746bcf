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
  canPair(recorded: string, simulated: string): boolean {
    const [known, other] = [this.#shown.get(recorded), this.#recorded.get(simulated)];
    return known === undefined && other === undefined ? true : known === simulated && other === recorded;
  }

  /** Pairs the GUIDs of two matching lines. Returns false if they contradict an earlier pair. */
  pairLines(recordedLine: string, simulatedLine: string): boolean {
    const [recordedGuids, simulatedGuids] = [recordedLine.match(GUID) ?? [], simulatedLine.match(GUID) ?? []];
    return recordedGuids.every((recorded, at) => {
      const simulated = simulatedGuids[at] ?? '';
      if (!this.canPair(recorded, simulated)) return false;
      this.#shown.set(recorded, simulated);
      this.#recorded.set(simulated, recorded);
      return true;
    });
  }
}
