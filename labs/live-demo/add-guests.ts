/** Fourth part of the demo: a VM and a container that note the time every second, and copies of both. */

import type { ScriptStep } from '../../src/course/demo/screenplay.ts';
import { answersOn, haveSameSnapshot, isReplicated } from '../../src/course/exercise/facts/cluster.ts';
import { CONTAINER_TEMPLATE, SHOW_JOBS } from './lab-sheet.ts';

export const addGuests: readonly ScriptStep[] = [
  {
    id: 'vm',
    title: { de: 'VM erstellen', en: 'Create a VM' },
    commands: [
      {
        on: 'PMX1',
        line: 'qm create 100 --name W2016-BCST --memory 4096 --cores 2 --ostype win10 --scsihw virtio-scsi-single --scsi0 vmdata:32,discard=on,iothread=1 --net0 virtio,bridge=vmbr0',
      },
      { on: 'PMX1', line: 'qm start 100' },
    ],
    highlight: [/successfully created disk/],
    caption: {
      de: 'Wir erstellen VM 100 auf PMX1 und starten sie.',
      en: 'We create VM 100 on PMX1 and start it.',
    },
    result: {
      de: 'VM 100 läuft. Ihre Disk ist das Zvol tank/vm-100-disk-0.',
      en: 'VM 100 is running. Its disk is the zvol tank/vm-100-disk-0.',
    },
    say: {
      de: 'Die Disk ist 32 GiB groß. Dank Thin Provisioning belegt sie nur so viel Platz, wie die VM beschrieben hat.',
      en: 'The disk size is 32 GiB. With thin provisioning, it uses only the space that the VM has written to.',
    },
    checks: [
      {
        id: 'answers',
        isMet: (world) => answersOn(world, 'PMX1', '100'),
        reason: { de: 'VM 100 läuft nicht auf PMX1.', en: 'VM 100 is not running on PMX1.' },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
  {
    id: 'container',
    title: { de: 'Container erstellen', en: 'Create a container' },
    commands: [
      { on: 'PMX1', line: 'pveam list local' },
      {
        on: 'PMX1',
        line: `pct create 101 local:vztmpl/${CONTAINER_TEMPLATE} --hostname test --rootfs vmdata:8 --memory 512 --unprivileged 1 --features nesting=1 --net0 name=eth0,bridge=vmbr0,ip=dhcp`,
      },
      { on: 'PMX1', line: 'pct start 101' },
    ],
    verify: [{ on: 'PMX1', line: 'pct list' }],
    highlight: [/^101 +running/],
    caption: {
      de: 'Als zweiten Gast erstellen wir Container 101 aus einem Debian-Template.',
      en: 'For a second guest, we create container 101 from a Debian template.',
    },
    result: {
      de: 'Container 101 läuft. Seine Disk ist das Dataset tank/subvol-101-disk-0.',
      en: 'Container 101 is running. Its disk is the dataset tank/subvol-101-disk-0.',
    },
    say: {
      de: 'Der Name des Templates ändert sich mit jeder Version. Das systemd von Debian 13 braucht nesting=1. Ein Container nutzt den Kernel seines Nodes, was bei der Migration wichtig wird.',
      en: 'The template name changes with each version. The systemd in Debian 13 needs nesting=1. A container shares its node’s kernel, which matters when we migrate it.',
    },
    checks: [
      {
        id: 'answers',
        isMet: (world) => answersOn(world, 'PMX1', '101'),
        reason: { de: 'Container 101 läuft nicht auf PMX1.', en: 'Container 101 is not running on PMX1.' },
      },
    ],
    isMilestone: true,
    timeoutMs: 120_000,
  },
  {
    id: 'heartbeat',
    title: { de: 'Heartbeat-Datei lesen', en: 'Read the heartbeat file' },
    commands: [{ on: 'PMX1', line: 'sleep 3; pct exec 101 -- tail -n 3 /root/heartbeat' }],
    highlight: [/^\d{10}$/],
    caption: {
      de: 'Jeder Gast schreibt laufend die Uhrzeit in eine Datei. Wir lesen die letzten Zeilen.',
      en: 'Each guest keeps writing the time to a file. We read the last few lines.',
    },
    result: {
      de: 'Jede Sekunde kommt eine Zeile hinzu. An Lücken erkennen wir später Ausfall und Datenverlust.',
      en: 'There is one line per second. Gaps will later reveal downtime and data loss.',
    },
    say: {
      de: 'Die Zahlen sind Unix-Zeitstempel, also Sekunden seit 1970. Jede Zeile wird mit sync sofort auf die Disk geschrieben.',
      en: 'The numbers are Unix timestamps, or seconds since 1970. Each line is flushed to disk with sync.',
    },
    checks: [
      {
        id: 'both',
        isMet: (world) => ['100', '101'].every((vmid) => answersOn(world, 'PMX1', vmid)),
        reason: {
          de: 'Mindestens ein Gast läuft nicht auf PMX1.',
          en: 'At least one guest is not running on PMX1.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 60_000,
  },
  {
    id: 'replicate',
    title: { de: 'Replikation einrichten', en: 'Set up replication' },
    commands: [
      { on: 'PMX1', line: "pvesr create-local-job 100-0 PMX2 --schedule '*/5'" },
      { on: 'PMX1', line: "pvesr create-local-job 101-0 PMX2 --schedule '*/5'" },
      { on: 'PMX1', line: 'pvesr schedule-now 100-0' },
    ],
    verify: [{ on: 'PMX1', line: SHOW_JOBS }],
    highlight: [/^10[01]-0 .*local\/PMX2/],
    caption: {
      de: 'Zwei Jobs sollen die Disks der Gäste alle fünf Minuten nach PMX2 replizieren.',
      en: 'We add two jobs to replicate the guests’ disks to PMX2 every five minutes.',
    },
    result: {
      de: 'Beide Gäste haben ein Replikat auf PMX2. Ab jetzt werden nur Änderungen übertragen.',
      en: 'Both guests have a replica on PMX2. From now on, only changes are transferred.',
    },
    say: {
      de: 'Der Zeitplan bestimmt den möglichen Datenverlust: ein Intervall plus die Dauer eines Laufs. Der Scheduler startet Jobs zur vollen Minute.',
      en: 'The schedule determines how much data you can lose: one interval plus the duration of a run. The scheduler starts jobs on the minute.',
    },
    checks: [
      {
        id: 'synced',
        isMet: (world) => isReplicated(world, 'PMX1', '100-0', '101-0'),
        reason: {
          de: 'Die erste Replikation beider Gäste ist noch nicht gelungen.',
          en: 'The first replication of both guests has not succeeded yet.',
        },
      },
    ],
    isMilestone: true,
    timeoutMs: 400_000,
  },
  {
    id: 'snapshots',
    title: { de: 'Snapshots vergleichen', en: 'Compare the snapshots' },
    commands: [
      { on: 'PMX1', line: 'zfs list -H -t snapshot -o name' },
      { on: 'PMX1', line: 'ssh PMX2 zfs list -H -t snapshot -o name' },
    ],
    highlight: [/^tank\/vm-100-disk-0@__replicate/],
    caption: {
      de: 'Welchen Stand hat das Replikat? Wir vergleichen die Snapshots beider Nodes.',
      en: 'How current is the replica? We compare the snapshots on both nodes.',
    },
    result: {
      de: 'Beide Nodes haben denselben Snapshot. Was danach geschrieben wurde, liegt nur auf PMX1.',
      en: 'Both nodes have the same snapshot. Anything written since then exists only on PMX1.',
    },
    say: {
      de: 'Die Zahl im Namen ist die Startzeit des Laufs. Der nächste Lauf überträgt die Änderungen seit diesem Snapshot.',
      en: 'The number in the name is the time the run started. The next run transfers the changes since this snapshot.',
    },
    checks: [
      {
        id: 'same',
        isMet: (world) =>
          ['vmdata:vm-100-disk-0', 'vmdata:subvol-101-disk-0'].every((volume) =>
            haveSameSnapshot(world, volume, 'PMX1', 'PMX2'),
          ),
        reason: {
          de: 'Auf PMX1 und PMX2 liegt nicht derselbe neueste Snapshot.',
          en: 'PMX1 and PMX2 do not have the same newest snapshot.',
        },
      },
    ],
    isMilestone: false,
    timeoutMs: 60_000,
  },
];
