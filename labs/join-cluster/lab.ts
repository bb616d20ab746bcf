/** LAB-01: two nodes become a cluster. */
import {
  areInOneCluster,
  connectedLinks,
  hasPveFile,
  linkAddresses,
  memberCount,
} from '../../src/course/exercise/facts/cluster.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { goal, STEP } from '../lab-steps.ts';
import { ROOT_PASSWORD } from '../live-demo/lab-sheet.ts';
import { yesOrNo } from '../observations.ts';

const join = {
  on: 'PMX2',
  line: 'pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12',
  answers: [
    { to: 'password', line: ROOT_PASSWORD },
    { to: 'yes/no', line: 'yes' },
  ],
} as const;

const joined = {
  id: 'members',
  isMet: (world) => memberCount(world, 'PMX1') === 2 && memberCount(world, 'PMX2') === 2,
  ...goal({ de: 'PMX1 und PMX2 sind Mitglieder des Clusters', en: 'PMX1 and PMX2 are cluster members' }),
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'LAB-01',
  title: { de: 'Cluster erstellen und beitreten', en: 'Create and join a cluster' },
  goal: {
    de: 'Sie verbinden zwei Nodes zu einem Cluster mit zwei getrennten Corosync-Netzen.',
    en: 'Join two standalone nodes into a cluster with two separate Corosync networks.',
  },
  scenario: 'empty-pair',
  before: [],
  steps: [
    {
      ...STEP,
      id: 'create',
      title: { de: 'Cluster anlegen', en: 'Create the cluster' },
      caption: {
        de: 'Legen Sie auf PMX1 mit `pvecm create` einen Cluster an. Verwenden Sie 10.10.10.11 als Corosync-Link 0 und 10.10.20.11 als Link 1.',
        en: 'Create a cluster on PMX1 with `pvecm create`. Use 10.10.10.11 for Corosync link 0 and 10.10.20.11 for link 1.',
      },
      say: {
        de: 'Ein Cluster aus einem Node hat immer Quorum. Sein Name lässt sich später nicht ändern.',
        en: 'A one-node cluster always has quorum. Its name cannot be changed later.',
      },
      commands: [{ on: 'PMX1', line: 'pvecm create pve-cluster --link0 10.10.10.11 --link1 10.10.20.11' }],
      checks: [
        {
          id: 'cluster',
          isMet: (world) => areInOneCluster(world, 'PMX1'),
          ...goal({ de: 'Auf PMX1 läuft ein Cluster', en: 'PMX1 runs a cluster' }),
        },
        {
          id: 'free',
          isMet: (world) => !areInOneCluster(world, 'PMX2') || memberCount(world, 'PMX2') > 1,
          reason: {
            de: 'PMX2 hat einen eigenen Cluster und kann so nicht beitreten. Setzen Sie den Schritt zurück.',
            en: 'PMX2 has a cluster of its own and cannot join like that. Reset the step.',
          },
        },
        {
          id: 'links',
          isMet: (world) => {
            const addresses = [...linkAddresses(world, 'PMX1')].sort().join(' ');
            return !areInOneCluster(world, 'PMX1') || addresses === '10.10.10.11 10.10.20.11';
          },
          reason: {
            de: 'Der Cluster hat nicht die beiden Links 10.10.10.11 und 10.10.20.11. Anlegen lässt er sich nur einmal: Setzen Sie den Schritt zurück.',
            en: 'The cluster does not have the two links 10.10.10.11 and 10.10.20.11. It can be created only once: reset the step.',
          },
        },
      ],
      hints: [
        {
          de: 'Der Name ist frei wählbar. `pvecm help create` zeigt die Optionen.',
          en: 'Choose any name. `pvecm help create` lists the options.',
        },
        {
          de: '`pvecm create NAME --link0 ADRESSE --link1 ADRESSE`',
          en: '`pvecm create NAME --link0 ADDRESS --link1 ADDRESS`',
        },
      ],
    },
    {
      ...STEP,
      id: 'join',
      title: { de: 'PMX2 hinzufügen', en: 'Add PMX2' },
      caption: {
        de: 'Treten Sie auf PMX2 mit `pvecm add` dem Cluster von PMX1 (192.0.2.11) bei. Verwenden Sie die Links 10.10.10.12 und 10.10.20.12. Das root-Passwort ist „proxmox“.',
        en: 'On PMX2, use `pvecm add` to join the cluster on PMX1 (192.0.2.11). Use the links 10.10.10.12 and 10.10.20.12. The root password is “proxmox”.',
      },
      say: {
        de: 'PMX2 hat dabei sein eigenes `/etc/pve` gegen das des Clusters getauscht. Ab jetzt sind zwei Stimmen nötig: Beide Nodes müssen da sein.',
        en: 'PMX2 has replaced its `/etc/pve` with the cluster’s. Quorum now takes two votes, so both nodes must be online.',
      },
      commands: [join],
      checks: [
        joined,
        {
          id: 'links',
          isMet: (world) => connectedLinks(world, 'PMX2') === 2,
          ...goal({ de: 'Beide Corosync-Links sind verbunden', en: 'Both Corosync links are connected' }),
        },
      ],
      hints: [
        {
          de: 'Wechseln Sie ins Terminal von PMX2. Bestätigen Sie den Fingerprint mit `yes`.',
          en: 'Switch to the PMX2 terminal. Confirm the fingerprint with `yes`.',
        },
        {
          de: '`pvecm add 192.0.2.11 --link0 ADRESSE --link1 ADRESSE`',
          en: '`pvecm add 192.0.2.11 --link0 ADDRESS --link1 ADDRESS`',
        },
      ],
    },
    {
      ...STEP,
      id: 'share',
      title: { de: 'Das Cluster-Dateisystem testen', en: 'Test the cluster file system' },
      caption: {
        de: 'Legen Sie auf PMX1 die Datei `/etc/pve/probe.txt` an. Suchen Sie sie dann auf PMX2.',
        en: 'Create the file `/etc/pve/probe.txt` on PMX1. Then look for it on PMX2.',
      },
      questions: [
        yesOrNo(
          'visible',
          {
            de: 'Zeigt `ls /etc/pve` die Datei auch auf PMX2?',
            en: 'Does `ls /etc/pve` list the file on PMX2 too?',
          },
          (world) => hasPveFile(world, 'PMX2', 'probe.txt'),
          {
            de: 'Prüfen Sie, ob `ls /etc/pve` im Terminal von PMX2 `probe.txt` auflistet.',
            en: 'Check whether `ls /etc/pve` lists `probe.txt` in the PMX2 terminal.',
          },
        ),
      ],
      say: {
        de: 'Der Cluster hält `/etc/pve` auf allen Nodes gleich. Storages, Benutzer und Gäste konfigurieren Sie deshalb nur einmal.',
        en: 'The cluster keeps `/etc/pve` identical on all nodes, so you configure storage, users and guests only once.',
      },
      commands: [
        { on: 'PMX1', line: 'echo hello > /etc/pve/probe.txt' },
        { on: 'PMX2', line: 'cat /etc/pve/probe.txt' },
      ],
      checks: [
        {
          id: 'file',
          isMet: (world) => ['PMX1', 'PMX2'].every((host) => hasPveFile(world, host, 'probe.txt')),
          ...goal({ de: '`/etc/pve/probe.txt` existiert', en: '`/etc/pve/probe.txt` exists' }),
        },
      ],
      hints: [
        {
          de: 'Auf PMX1: `echo TEXT > DATEI`. Auf PMX2: `cat DATEI`',
          en: 'On PMX1: `echo TEXT > FILE`. On PMX2: `cat FILE`',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'join',
    step: {
      ...STEP,
      id: 'with-guest',
      title: { de: 'Beitreten mit Gast', en: 'Joining with a guest' },
      caption: {
        de: 'Auf PMX2 gibt es schon eine VM, und trotzdem soll er beitreten.',
        en: 'PMX2 already has a VM when someone tries to add it to the cluster.',
      },
      say: {
        de: 'Der Beitritt wird abgelehnt. Die VM könnte dieselbe ID haben wie eine im Cluster, und das `/etc/pve` von PMX2 wird ohnehin ersetzt.',
        en: 'Joining is refused. The VM might have the same ID as one in the cluster, and the `/etc/pve` of PMX2 is replaced anyway.',
      },
      commands: [{ on: 'PMX2', line: 'qm create 100 --name old' }, join],
      checks: [
        {
          id: 'refused',
          isMet: (world) => memberCount(world, 'PMX1') === 1,
          reason: { de: 'PMX2 ist beigetreten.', en: 'PMX2 has joined.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'without-guest',
      title: { de: 'Erst leeren, dann beitreten', en: 'Empty it first, then join' },
      caption: {
        de: 'Eine echte VM sichern Sie mit `vzdump` und spielen sie nach dem Beitritt unter einer freien ID zurück. Diese hier ist leer und kann weg.',
        en: 'Back up a real VM with `vzdump`, and restore it with an unused ID after joining. This one is empty and can go.',
      },
      say: {
        de: 'Ein Node darf beim Beitritt keine Gäste haben.',
        en: 'A node must have no guests when it joins.',
      },
      commands: [{ on: 'PMX2', line: 'qm destroy 100' }, join],
      checks: [joined],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Prüfen Sie vorher Uhrzeit, Hostnamen und Latenz (unter 5 ms). Geben Sie jedem Corosync-Netz eigene Ports und einen eigenen Switch.',
    en: 'The commands are the same. Check clocks, host names and latency (below 5 ms) first. Give each Corosync network its own ports and switch.',
  },
};
