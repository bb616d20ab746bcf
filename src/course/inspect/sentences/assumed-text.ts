/** Everything that the report assumes, as sentences. */

import type { Cluster, Guest, Pool } from '../inventory.ts';
import { SIMULATED_GUESTS_MAX, simulatedStorage, withAssumedStorage } from '../twin/guests.ts';
import { networksOf } from '../twin/networks.ts';
import { type ClusterTexts, guestLabel, nameList } from './names.ts';

type Sentence = string | false | undefined;

function networkSentences(text: ClusterTexts, cluster: Cluster): Sentence[] {
  const { inventory } = cluster;
  const { links, hasQdevice, clientLink, hasSharedSwitch, hasBonds } = cluster.assumptions;
  if (inventory.nodes.length === 1) return [];
  return [
    links !== inventory.links && text('assumed.links', { count: links }),
    hasQdevice !== inventory.hasQdevice && text(hasQdevice ? 'assumed.qdevice' : 'assumed.noQdevice'),
    clientLink < 0 ? text('assumed.ownLan') : text('assumed.sharedLan', { link: clientLink }),
    networksOf(cluster).length > 1 && text(hasSharedSwitch ? 'assumed.sharedSwitch' : 'assumed.ownSwitches'),
    text(hasBonds ? 'assumed.bonds' : 'assumed.noBonds'),
  ];
}

export function lacksDiskSize(pools: readonly Pool[]): boolean {
  return pools.some(({ vdevs }) => vdevs.some(({ disks }) => disks.some(({ sizeBytes }) => !sizeBytes)));
}

function poolSentences(text: ClusterTexts, { inventory: { pools }, assumptions }: Cluster): Sentence[] {
  const about = (key: 'assumed.poolCopy' | 'assumed.poolMirror', kind: string) => {
    const names = pools
      .filter(({ assumed }) => assumed === kind)
      .map(({ name, node }) => text('poolOn', { pool: name, node }));
    return names.length > 0 && text(key, { names: nameList(text, names) });
  };
  return [
    about('assumed.poolCopy', 'copy'),
    about('assumed.poolMirror', 'mirror'),
    lacksDiskSize(pools) && text('assumed.diskSize', { size: assumptions.diskGb }),
  ];
}

function guestSentences(text: ClusterTexts, pasted: Cluster, cluster: Cluster): Sentence[] {
  const { inventory, assumptions } = cluster;
  const running = inventory.guests.filter(({ isStopped }) => !isStopped);
  if (running.length === 0) return [];
  const storage = text(`storage.${assumptions.storage}`);
  const about = (key: Parameters<ClusterTexts>[0], guests: readonly Guest[]) =>
    guests.length > 0 && text(key, { names: nameList(text, guests.map(guestLabel)), storage });
  const isCluster = inventory.nodes.length > 1;
  return [
    about(
      'assumed.guestNode',
      running.filter(({ isNodeAssumed }) => isNodeAssumed),
    ),
    about(
      'assumed.guestStorage',
      pasted.inventory.guests.filter(({ storages, isStopped }) => storages.length === 0 && !isStopped),
    ),
    about(
      'assumed.impliedStorage',
      running.filter(({ isStorageAssumed }) => isStorageAssumed),
    ),
    about(
      'assumed.oneDisk',
      running.filter(({ storages }) => storages.length > 1),
    ),
    about(
      'assumed.diskless',
      running.filter((guest) => !simulatedStorage(cluster, guest)),
    ),
    about(
      'assumed.schedule',
      running.filter(({ replicas }) => replicas.some((each) => each.isScheduleAssumed)),
    ),
    isCluster && inventory.isHaUnknown && text('assumed.noHa'),
    isCluster &&
      inventory.isReplicationUnknown &&
      assumptions.storage !== 'replicated' &&
      text('assumed.noReplication'),
    inventory.storages.some(({ kind }) => kind === 'ceph') && text('assumed.ceph'),
    inventory.hasResourceAffinity && text('assumed.affinity'),
    running.length > SIMULATED_GUESTS_MAX && text('assumed.sample', { count: SIMULATED_GUESTS_MAX }),
    text('assumed.boot', { seconds: assumptions.bootSeconds }),
  ];
}

export function assumedSentences(text: ClusterTexts, pasted: Cluster): string[] {
  const cluster = withAssumedStorage(pasted);
  const added = cluster.inventory.nodes.filter(({ isAssumed }) => isAssumed).map(({ name }) => name);
  return [
    added.length > 0 && text('assumed.nodes', { names: nameList(text, added) }),
    ...networkSentences(text, cluster),
    ...poolSentences(text, cluster),
    ...guestSentences(text, pasted, cluster),
    text('assumed.general'),
  ].filter((sentence) => typeof sentence === 'string');
}
