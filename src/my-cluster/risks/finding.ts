/** A finding is one observation about one guest, node or pool. All findings with the same code form a risk. */

import type { Cluster } from '../assumptions.ts';
import type { Guest, Storage } from '../inventory.ts';
import type { RiskCode, Severity } from './codes.ts';

export interface Finding {
  readonly code: RiskCode;
  /** Overrides the code's default severity. */
  readonly severity?: Severity;
  readonly guest?: number;
  /** The node that has the fault, or that lacks what the guest needs. */
  readonly node?: string;
  /** The pool, storage, port, bridge, rule, OSD or setting concerned. */
  readonly name?: string;
  readonly usedPercent?: number;
  /** The finding depends on an assumption, not only on the pasted text. */
  readonly isAssumed?: boolean;
}

/** A cluster with its guests and storages indexed. */
export interface ClusterIndex extends Cluster {
  readonly guests: ReadonlyMap<number, Guest>;
  readonly storages: ReadonlyMap<string, Storage>;
}

export function indexCluster({ inventory, assumptions }: Cluster): ClusterIndex {
  return {
    inventory,
    assumptions,
    guests: new Map(inventory.guests.map((guest) => [guest.id, guest])),
    storages: new Map(inventory.storages.map((storage) => [storage.id, storage])),
  };
}

export function diskStorages({ storages }: ClusterIndex, guest: Guest): Storage[] {
  return guest.storages.flatMap((id) => storages.get(id) ?? []);
}

export function distinct<T>(values: readonly (T | undefined)[]): T[] {
  return [...new Set(values)].filter((value) => value !== undefined);
}
