/** Lookup tables about the cluster, shared by all rows of a report. */
import type { CompiledRules } from '#simulator/ha/rules/types.ts';
import type { Cluster } from '../assumptions.ts';
import type { Guest, Node, Storage } from '../inventory.ts';
import { isRead, type Topic } from '../topics.ts';
import { compiledRules } from './placement.ts';
import { runningGuests, storagesById } from './running.ts';

export interface ReportContext extends Cluster {
  readonly nodes: ReadonlyMap<string, Node>;
  readonly storages: ReadonlyMap<string, Storage>;
  readonly running: ReadonlySet<Guest>;
  readonly rules: CompiledRules;
  /** Topics and guests with a line that was not understood. Nothing is assumed about them. */
  readonly unclear: ReadonlySet<Topic | number | undefined>;
  /** The nodes whose network configuration was pasted, but did not yield their bridges. */
  readonly unclearNetworks: ReadonlySet<string>;
  /** Whether the paste shows for every guest if it is an HA resource. */
  readonly listsHaResources: boolean;
}

export function reportContextOf(cluster: Cluster): ReportContext {
  const { inventory } = cluster;
  const unclear = (inventory.flaws ?? []).filter(({ kind }) => kind === 'unclear');
  const unclearNetworks = inventory.nodes.filter(
    ({ name, bridges }) =>
      !bridges && inventory.flaws?.some(({ topic, node }) => topic === 'network' && node === name),
  );
  return {
    ...cluster,
    unclearNetworks: new Set(unclearNetworks.map(({ name }) => name)),
    nodes: new Map(inventory.nodes.map((node) => [node.name, node])),
    storages: storagesById(inventory),
    running: new Set(runningGuests(inventory)),
    rules: compiledRules(inventory),
    unclear: new Set(unclear.map(({ guest, topic }) => guest ?? topic)),
    listsHaResources: isRead(inventory, 'haResources') || isRead(inventory, 'haStatus'),
  };
}

export function storagesIn({ storages }: ReportContext, ids: readonly string[] = []): Storage[] {
  return ids.flatMap((id) => storages.get(id) ?? []);
}
