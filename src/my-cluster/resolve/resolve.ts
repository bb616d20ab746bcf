/** Converts pasted text to a cluster inventory. */

import { parseBoolean } from '#simulator/settings/values.ts';
import { type Inventory, UNNAMED_CLUSTER } from '../inventory.ts';
import { parsePaste } from '../parse/parse.ts';
import { LimitError, type Paste, type Refusal } from '../parse/paste.ts';
import { resolveQuorumOptions } from '../parse/quorum-options.ts';
import { resolveCeph } from './ceph.ts';
import { conformToSchema } from './conform.ts';
import { ambiguitiesOf, withCoverage } from './coverage.ts';
import { resolveGuests } from './guests.ts';
import { resolveHa } from './ha.ts';
import { hostFinder, reportPossibleQdevice, withHost } from './hosting.ts';
import { addLinkStates, seenLinks } from './link-state.ts';
import { changedNames, clamp, renamer, safeName } from './names.ts';
import { addNetworks, hasBonds } from './network.ts';
import { hasQdevice, resolveNodes } from './nodes.ts';
import { resolvePools, withNeededPools } from './pools.ts';
import { localOnlyOf, storageResolver } from './storages.ts';
import { resolveUnhealthyValues } from './unhealthy.ts';

export type ImportResult =
  | { readonly ok: true; readonly paste: Paste; readonly inventory: Inventory }
  | { readonly ok: false; readonly refusal: Refusal };

function inventoryOf(paste: Paste): Inventory {
  const { settings } = paste;
  const {
    tokenMs,
    tokenCoefficientMs,
    qdeviceHost = '',
    expectedVotes = 0,
    configuredVotes = expectedVotes,
    totalVotes = expectedVotes,
  } = settings;
  const nodes = resolveNodes(paste);
  const renamePool = renamer('pool', paste);
  const pools = resolvePools(paste, nodes, renamePool);
  const resolver = storageResolver(paste, nodes, pools, renamePool);
  const guests = resolveGuests(paste, nodes, resolver);
  const hostOf = hostFinder(paste, nodes, guests);
  const storages = resolver.list().map((storage) => withHost(paste, hostOf, storage));
  const ha = resolveHa(paste, nodes, guests);
  const qdevice = hasQdevice(paste);
  const qdevicePlace = hostOf(qdevice ? settings.qdeviceHost : undefined);
  if (qdevice && qdevicePlace.node === undefined) reportPossibleQdevice(paste, guests);
  const votesForSome = nodes.list.some(({ lacksQdevice }) => lacksQdevice);
  const isQdeviceSilent = qdevice && !votesForSome ? settings.isQdeviceSilent : undefined;
  const missingVotes = Math.max(configuredVotes - totalVotes, isQdeviceSilent ? 1 : 0);
  const inventory: Inventory = {
    date: settings.date,
    renamed: changedNames(paste),
    name: safeName('host', (settings.clusterName ?? UNNAMED_CLUSTER).slice(0, 15)),
    nodes: nodes.list,
    links: settings.links,
    seenLinks: settings.links === undefined ? seenLinks(paste) : undefined,
    hasQdevice: qdevice,
    qdeviceAddress: /^[\w.:%-]{1,100}$/.test(qdeviceHost) ? qdeviceHost : undefined,
    qdeviceNode: qdevicePlace.node,
    qdeviceGuest: qdevicePlace.guest,
    // Only `lms` gives a QDevice more than one vote.
    isLms: (settings.qdeviceVotes ?? 0) > 1 || settings.isLms,
    isQdeviceSilent,
    hasVotelessQdevice: paste.quorumOptions.get('device votes')?.value === '0' || undefined,
    tokenMs: tokenMs === undefined ? undefined : clamp(tokenMs, 200, 120_000),
    tokenCoefficientMs: tokenCoefficientMs && clamp(tokenCoefficientMs, 0, 5000),
    consensusMs: settings.consensusMs ? clamp(settings.consensusMs, 100, 600_000) : undefined,
    twoNode: settings.twoNode && !settings.autoTieBreaker,
    waitForAll: parseBoolean(paste.quorumOptions.get('wait_for_all')?.value),
    quorumDoubts: resolveQuorumOptions(paste, nodes.list),
    autoTieBreaker: settings.autoTieBreaker,
    hasBonds: hasBonds(paste),
    ceph: resolveCeph(paste, nodes, storages),
    ...ha,
    missingVotes: missingVotes > 0 ? clamp(missingVotes, 1, 100_000) : undefined,
    lacksQuorum: settings.quorate === false || undefined,
    stoppedService: nodes.list.length > 1 ? paste.hosts.get('')?.stoppedService : undefined,
    loweredVotes: settings.loweredVotes,
    pools: withNeededPools(pools, storages, guests),
    unsyncedDatasets: paste.unsyncedDatasets?.map(({ name, host }) => ({
      name: name.slice(0, 120),
      node: nodes.find(host),
    })),
    storages,
    localOnly: localOnlyOf(paste, nodes),
    guests,
  };
  addNetworks(paste, nodes, inventory);
  addLinkStates(paste, nodes);
  resolveUnhealthyValues(paste, nodes, inventory);
  return conformToSchema({ ...withCoverage(inventory, paste, nodes), ...ambiguitiesOf(paste) });
}

/**
 * Parses the pasted output and builds the inventory. Unusable or oversized input yields a refusal instead of an
 * exception.
 */
export function importCluster(text: string): ImportResult {
  const parsed = parsePaste(text);
  if (!parsed.ok) return parsed;
  try {
    const inventory = inventoryOf(parsed.paste);
    parsed.paste.notes.sort((one, other) => one.line - other.line);
    return { ...parsed, inventory };
  } catch (error) {
    if (error instanceof LimitError) return { ok: false, refusal: error.limit };
    throw error;
  }
}
