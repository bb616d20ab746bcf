/** Third part of the demo: the same pool on both nodes, and one storage for the cluster. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import { isPoolHealthy, isStorageActive } from '../../src/course/exercise/facts/cluster.ts';

const NODES = ['PMX1', 'PMX2'] as const;
/** A mirror of both NVMe disks: what each node of the lab gets. */
export const CREATE_POOL =
  'zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B';

const hasPools = {
  id: 'pools',
  isMet: (world) => NODES.every((host) => isPoolHealthy(world, host, 'tank')),
  reason: {
    de: 'Mindestens ein Node hat keinen intakten Pool „tank“.',
    en: 'At least one node has no healthy pool “tank”.',
  },
} satisfies ScriptStep['checks'][number];

export const shareStorage: readonly ScriptStep[] = [
  {
    id: 'pools',
    title: { de: 'ZFS-Pools erstellen', en: 'Create the ZFS pools' },
    commands: NODES.map((on) => ({ on, line: CREATE_POOL })),
    verify: [{ on: 'PMX2', line: 'zpool list tank' }],
    highlight: [/^tank .*ONLINE/],
    caption: {
      de: 'Jeder Node bekommt einen Mirror aus zwei NVMe-Disks.',
      en: 'Each node gets a mirror of two NVMe disks.',
    },
    result: {
      de: 'Beide Nodes haben einen Pool „tank“. Die Replikation setzt gleiche Namen voraus.',
      en: 'Both nodes have a pool called “tank”. Replication requires the names to match.',
    },
    say: {
      de: 'Verwenden Sie die Namen aus /dev/disk/by-id, denn nvme0n1 kann nach einem Neustart eine andere Disk sein. ashift=12 legt Sektoren von 4 KiB fest und lässt sich nicht mehr ändern.',
      en: 'Use the names in /dev/disk/by-id, because nvme0n1 may be a different disk after a reboot. ashift=12 selects 4 KiB sectors and cannot be changed later.',
    },
    checks: [hasPools],
    isMilestone: true,
    timeoutMs: 60_000,
  },
  {
    id: 'pool-status',
    title: { de: 'Pool prüfen', en: 'Check the pool' },
    commands: [
      { on: 'PMX2', line: 'zpool status tank' },
      { on: 'PMX1', line: 'zfs get compression tank' },
      { on: 'PMX1', line: 'zpool status tank | grep ONLINE' },
    ],
    highlight: [/mirror-0 +ONLINE/],
    view: 'pool',
    caption: {
      de: 'Wir prüfen die Kompression und den Zustand der Disks.',
      en: 'We check compression and the state of the disks.',
    },
    result: {
      de: 'Der Mirror ist ONLINE. Auf jedem Node darf eine Disk ausfallen.',
      en: 'The mirror is ONLINE. Each node can lose one disk.',
    },
    say: {
      de: 'Die Kompression ist seit OpenZFS 2.2 standardmäßig aktiv. Der Mirror schützt vor einer defekten Disk, aber nicht vor dem Ausfall des ganzen Nodes.',
      en: 'Compression has been on by default since OpenZFS 2.2. The mirror protects against a failed disk, but not against losing the whole node.',
    },
    checks: [hasPools],
    isMilestone: false,
    timeoutMs: 30_000,
  },
  {
    id: 'storage',
    title: { de: 'Storage hinzufügen', en: 'Add the storage' },
    commands: [
      {
        on: 'PMX1',
        line: 'pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1 --nodes PMX1,PMX2',
      },
    ],
    verify: [{ on: 'PMX1', line: 'grep -A5 vmdata /etc/pve/storage.cfg' }],
    highlight: [/^\s+nodes PMX/],
    caption: {
      de: 'Auf PMX1 tragen wir den Pool als Storage „vmdata“ ein.',
      en: 'On PMX1, we add the pool as a storage called “vmdata”.',
    },
    result: {
      de: 'Der Eintrag steht in /etc/pve/storage.cfg und gilt für beide Nodes.',
      en: 'The entry is in /etc/pve/storage.cfg and applies to both nodes.',
    },
    say: {
      de: 'Alles in /etc/pve wird im Cluster verteilt. Das betrifft nur die Konfiguration, nicht den Inhalt des Pools.',
      en: 'Everything in /etc/pve is shared across the cluster. That covers the configuration, not the contents of the pool.',
    },
    checks: [
      {
        id: 'known',
        isMet: (world) => isStorageActive(world, 'PMX1', 'vmdata'),
        reason: {
          de: 'PMX1 kann den Storage „vmdata“ nicht benutzen.',
          en: 'PMX1 cannot use the storage “vmdata”.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 30_000,
  },
  {
    id: 'storage-everywhere',
    title: { de: 'Storage auf PMX2 prüfen', en: 'Check the storage on PMX2' },
    commands: [{ on: 'PMX2', line: 'pvesm status' }],
    highlight: [/^vmdata .*active/],
    caption: {
      de: 'Auf PMX2 haben wir nichts eingetragen. Kennt der Node den Storage?',
      en: 'We have not configured anything on PMX2. Can it use the storage?',
    },
    result: {
      de: 'vmdata ist auch auf PMX2 aktiv, verwendet dort aber den eigenen Pool des Nodes.',
      en: 'vmdata is active on PMX2 too, but it uses that node’s own pool.',
    },
    say: {
      de: 'Der gleiche Name bedeutet nicht, dass die Daten gleich sind. Was PMX1 schreibt, ist ohne Replikation auf PMX2 nicht vorhanden.',
      en: 'The same name does not mean the same data. Without replication, nothing that PMX1 writes reaches PMX2.',
    },
    checks: [
      {
        id: 'active',
        isMet: (world) => NODES.every((host) => isStorageActive(world, host, 'vmdata')),
        reason: {
          de: 'Der Storage „vmdata“ ist nicht auf beiden Nodes aktiv.',
          en: 'The storage “vmdata” is not active on both nodes.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 30_000,
  },
];
