/** Everything that the report assumes, as sentences. */

import type { Cluster } from '../assumptions.ts';
import type { Guest, Node, Pool, Storage } from '../inventory.ts';
import { storageSystems } from '../report/failures.ts';
import { hasUnknownStorage, runningGuests } from '../report/running.ts';
import { writtenStorages } from '../risks/fill-levels.ts';
import { withAssumedStorage } from '../simulated-copy/guests.ts';
import { isRead } from '../topics.ts';
import { guestLabel, nameList } from './names.ts';
import type { ClusterTexts } from './texts.ts';

type Sentence = string | false | undefined;

function aboutNodes(text: ClusterTexts, key: Parameters<ClusterTexts>[0], nodes: readonly Node[]): Sentence {
  const names = nodes.map(({ name }) => name);
  return names.length > 0 && text(key, { names: nameList(text, names) });
}

function networkSentences(text: ClusterTexts, { inventory, assumptions }: Cluster): Sentence[] {
  const { links, hasQdevice, clientLink, hasSharedSwitch, hasBonds } = assumptions;
  if (inventory.nodes.length === 1) return [];
  const unread = inventory.nodes.filter(({ uplinks }) => !uplinks);
  const silent = inventory.nodes.filter(({ isOffline, lrm }) => isOffline && lrm !== undefined);
  const isGuessed = unread.length === inventory.nodes.length;
  const isBonded = isGuessed
    ? hasBonds
    : inventory.nodes.some(({ uplinks }) => uplinks?.some(({ ports }) => ports.length > 1));
  const outside = [
    ...(hasQdevice && inventory.qdeviceNode === undefined ? ['QDevice'] : []),
    ...inventory.storages
      .filter(({ kind, serverNode }) => kind === 'external' && serverNode === undefined)
      .map(({ id }) => id),
  ];
  const cabling = hasBonds ? 'assumed.bonds' : 'assumed.noBonds';
  return [
    !isRead(inventory, 'quorum') && text('assumed.allOnline'),
    !isRead(inventory, 'quorum') && aboutNodes(text, 'assumed.offline', silent),
    links !== (inventory.links ?? inventory.seenLinks) && text('assumed.links', { count: links }),
    hasQdevice !== inventory.hasQdevice && text(hasQdevice ? 'assumed.qdevice' : 'assumed.noQdevice'),
    outside.length > 0 && text('assumed.outside', { names: nameList(text, outside) }),
    isGuessed && (clientLink < 0 ? text('assumed.ownLan') : text('assumed.sharedLan', { link: clientLink })),
    isGuessed &&
      inventory.storages.some(({ kind }) => kind === 'ceph' || kind === 'external') &&
      text('assumed.storageOnLan'),
    aboutNodes(text, isGuessed ? cabling : 'assumed.sameCabling', unread),
    text(hasSharedSwitch ? 'assumed.sharedSwitch' : 'assumed.ownSwitches'),
    (isBonded || links > 1) && text('assumed.connected'),
    isBonded && !hasSharedSwitch && text('assumed.bondSwitches'),
  ];
}

export function lacksDiskSize(pools: readonly Pool[]): boolean {
  return pools.some(({ vdevs }) => vdevs.some(({ disks }) => disks.some(({ sizeBytes }) => !sizeBytes)));
}

function storageSentences(text: ClusterTexts, { inventory, assumptions }: Cluster): Sentence[] {
  const { pools, storages, nodes } = inventory;
  const about = (key: Parameters<ClusterTexts>[0], isMeant: (pool: Pool) => boolean | undefined) => {
    const names = pools.filter(isMeant).map(({ name, node }) => text('poolOn', { pool: name, node }));
    return names.length > 0 && text(key, { names: nameList(text, names) });
  };
  const aboutStorages = (key: Parameters<ClusterTexts>[0], meant: readonly Storage[]) =>
    meant.length > 0 &&
    text(key, {
      names: nameList(
        text,
        meant.map(({ id }) => id),
      ),
    });
  const systems = storageSystems(inventory);
  return [
    aboutStorages(
      assumptions.hasRedundantStorage ? 'assumed.redundantStorage' : 'assumed.singleStorage',
      systems,
    ),
    aboutStorages(
      'assumed.storagePaths',
      systems.filter(({ server }) => server === undefined),
    ),
    aboutStorages(
      'assumed.room',
      writtenStorages(inventory).filter(({ usage }) => !usage),
    ),
    about('assumed.poolNode', ({ isNodeAssumed }) => isNodeAssumed),
    about('assumed.poolCopy', ({ assumed }) => assumed === 'copy'),
    about('assumed.poolMirror', ({ assumed }) => assumed === 'mirror'),
    lacksDiskSize(pools) && text('assumed.diskSize', { size: assumptions.diskGb }),
    nodes.length > 1 &&
      storages.length > 0 &&
      !isRead(inventory, 'storages') &&
      text('assumed.storageAnywhere'),
    storages.some(({ kind }) => kind === 'ceph') && !isRead(inventory, 'ceph') && text('assumed.ceph'),
  ];
}

function guestSentences(
  text: ClusterTexts,
  pasted: Cluster,
  { inventory, assumptions }: Cluster,
): Sentence[] {
  const running = runningGuests(inventory);
  if (running.length === 0) return [];
  const storage = text(`storage.${assumptions.storage}`);
  const about = (
    key: Parameters<ClusterTexts>[0],
    all: readonly Guest[],
    isMeant: (guest: Guest) => boolean | undefined,
  ) => {
    const names = all.filter(isMeant).map(guestLabel);
    return names.length > 0 && text(key, { names: nameList(text, names), storage });
  };
  const managed = running.filter(({ isHa }) => isHa && inventory.nodes.length > 1);
  const unplaced = assumptions.storage === 'unknown' ? [] : runningGuests(pasted.inventory);
  const lackMemory = inventory.nodes.filter(
    ({ memoryMib, isOffline }) => memoryMib === undefined && !isOffline,
  );
  const lackUnits = inventory.nodes.filter(({ stoppedUnits, isOffline }) => !stoppedUnits && !isOffline);
  return [
    text('assumed.running'),
    about('assumed.guestStorage', unplaced, hasUnknownStorage),
    about('assumed.impliedStorage', running, ({ isStorageAssumed }) => isStorageAssumed),
    inventory.nodes.length > 1 &&
      !inventory.ceph &&
      about('assumed.storageStays', running, hasUnknownStorage),
    about('assumed.noTies', managed, ({ isConfigRead }) => !isConfigRead),
    about('assumed.hasReplica', managed, ({ replicas }) => replicas.some(({ state }) => state === undefined)),
    managed.length > 0 && !isRead(inventory, 'haStatus') && !inventory.haFault && text('assumed.haWorks'),
    managed.length > 0 && aboutNodes(text, 'assumed.haUnits', lackUnits),
    managed.length > 0 && !inventory.master && !inventory.haFault && text('assumed.master'),
    managed.length > 0 && !isRead(inventory, 'haRules') && text('assumed.noRules'),
    managed.length > 0 && aboutNodes(text, 'assumed.memory', lackMemory),
    managed.length > 0 && text('assumed.boot', { seconds: assumptions.bootSeconds }),
  ];
}

export function assumedSentences(text: ClusterTexts, pasted: Cluster): string[] {
  const cluster = withAssumedStorage(pasted);
  const added = cluster.inventory.nodes.filter(({ isAssumed }) => isAssumed);
  return [
    aboutNodes(text, 'assumed.nodes', added),
    ...networkSentences(text, cluster),
    ...storageSentences(text, cluster),
    ...guestSentences(text, pasted, cluster),
    text('assumed.general'),
  ].filter((sentence) => typeof sentence === 'string');
}
