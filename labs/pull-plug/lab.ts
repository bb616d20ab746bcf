/** LAB-11: a node loses its power; what it alone has is saved before anything overwrites it. */

import type { DemoStep } from '../../src/course/demo/screenplay.ts';
import {
  answersOn,
  areJobsOff,
  haveSameSnapshot,
  isOff,
  isReplicated,
  isStartedByHa,
  staysAway,
} from '../../src/course/exercise/facts/cluster.ts';
import { commonSnapshots } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import type { ShellWorld } from '../../src/shell/types.ts';
import { goal, STEP } from '../lab-steps.ts';
import { addGuests } from '../live-demo/add-guests.ts';
import { areHome, isBack } from '../live-demo/homecoming.ts';
import { loseNode } from '../live-demo/lose-node.ts';
import { shareStorage } from '../live-demo/share-storage.ts';
import { measured } from './measured.ts';

const GUESTS = ['100', '101'] as const;
const JOBS = ['100-0', '101-0'] as const;
const SERVICES = ['vm:100', 'ct:101'] as const;
const DISK = 'tank/vm-100-disk-0';

function answerOn(world: Readonly<ShellWorld>, host: string): boolean {
  return GUESTS.every((vmid) => answersOn(world, host, vmid));
}

const isArming = ({ id }: DemoStep) => id === 'arm';

const powerOn = {
  label: { de: 'PMX1 einschalten', en: 'Power on PMX1' },
  fault: { kind: 'power-on', host: 'PMX1' },
} as const;

const stillOff = {
  id: 'off',
  isMet: (world) => isOff(world, 'PMX1'),
  reason: {
    de: 'PMX1 läuft schon wieder. Setzen Sie den Schritt zurück.',
    en: 'PMX1 is running again already. Reset the step.',
  },
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'LAB-11',
  title: { de: 'Failover messen und Daten retten', en: 'Measure a failover and rescue data' },
  goal: {
    de: 'PMX1 verliert den Strom. Sie messen Ausfallzeit und Datenverlust und retten die nicht replizierten Daten.',
    en: 'PMX1 loses power. Measure the downtime and data loss, then rescue the unreplicated data.',
  },
  scenario: 'pair-qdevice',
  needsNewest: true,
  before: [...shareStorage, ...addGuests, ...loseNode.filter(isArming)].filter(
    ({ isMilestone }) => isMilestone,
  ),
  steps: [
    {
      ...STEP,
      timeoutMs: 600_000,
      id: 'plug',
      conceal: true,
      title: { de: 'Den Stecker ziehen', en: 'Pull the plug' },
      caption: {
        de: 'VM 100 und Container 101 werden alle fünf Minuten repliziert. Trennen Sie PMX1 vom Strom. Sobald beide auf PMX2 antworten, zeigt `explain` dort Ausfallzeit und Datenverlust.',
        en: 'VM 100 and container 101 are replicated every five minutes. Cut the power to PMX1. Once both respond on PMX2, run `explain` there to see the downtime and data loss.',
      },
      say: {
        de: 'Die Gäste sind vom letzten Replikat gestartet. Was sie danach noch geschrieben hatten, liegt nur auf PMX1.',
        en: 'The guests restarted from the last replica. Anything they had written after it exists only on PMX1.',
      },
      faults: [{ kind: 'power-off', host: 'PMX1' }],
      commands: [
        { on: 'PMX2', line: 'journalctl -fu pve-ha-crm', until: (world) => answerOn(world, 'PMX2') },
        { on: 'PMX2', line: 'explain' },
        { on: 'PMX2', line: `zfs list -t snapshot ${DISK}` },
      ],
      buttons: [
        {
          label: { de: 'PMX1 vom Strom trennen', en: 'Cut power to PMX1' },
          fault: { kind: 'power-off', host: 'PMX1' },
        },
      ],
      checks: [
        {
          id: 'answer',
          isMet: (world) => answerOn(world, 'PMX2'),
          ...goal({ de: 'Beide Gäste antworten auf PMX2', en: 'Both guests respond on PMX2' }),
        },
        {
          id: 'off',
          isMet: (world) => isOff(world, 'PMX1'),
          ...goal({ de: 'PMX1 ist ausgeschaltet', en: 'PMX1 is powered off' }),
        },
      ],
      hints: [
        {
          de: 'HA braucht 120 bis 150 s, bei Ausfall des Masters etwa eine Minute mehr. Danach booten die Gäste.',
          en: 'HA takes 120 to 150 s, or about a minute longer if the master failed. Then the guests boot.',
        },
        {
          de: '`ha-manager status` auf PMX2 zeigt den Fortschritt.',
          en: '`ha-manager status` on PMX2 shows the progress.',
        },
        {
          de: 'Auf PMX2: `explain`. Beide Werte stehen am Ende der Ausgabe bei VM 100.',
          en: 'On PMX2: `explain`. Both values are listed for VM 100 at the end of the output.',
        },
      ],
      questions: measured,
    },
    {
      ...STEP,
      id: 'hold',
      title: { de: 'Replikation und Failback abschalten', en: 'Disable replication and failback' },
      caption: {
        de: 'Lassen Sie PMX1 aus. Deaktivieren Sie auf PMX2 die Replikationsjobs 100-0 und 101-0. Schalten Sie für `vm:100` und `ct:101` die HA-Option `failback` ab, damit sie nicht zurückmigrieren.',
        en: 'Leave PMX1 off. On PMX2, disable the replication jobs 100-0 and 101-0. Turn off the HA option `failback` for `vm:100` and `ct:101` so that they do not migrate back.',
      },
      say: {
        de: 'Die fehlenden Minuten liegen auf den Disks von PMX1. Der nächste Replikationslauf hätte sie überschrieben.',
        en: 'The missing minutes are on the disks of PMX1. The next replication run would have overwritten them.',
      },
      commands: [
        ...JOBS.map((job) => ({ on: 'PMX2', line: `pvesr disable ${job}` })),
        ...SERVICES.map((sid) => ({ on: 'PMX2', line: `ha-manager set ${sid} --failback 0` })),
      ],
      checks: [
        stillOff,
        {
          id: 'jobs',
          isMet: (world) => areJobsOff(world, 'PMX2', ...JOBS),
          ...goal({
            de: 'Beide Replikationsjobs sind deaktiviert',
            en: 'Both replication jobs are disabled',
          }),
        },
        {
          id: 'failback',
          isMet: (world) => staysAway(world, 'PMX2', ...SERVICES),
          ...goal({ de: 'Failback ist für beide Gäste abgeschaltet', en: 'Failback is off for both guests' }),
        },
      ],
      hints: [
        {
          de: 'Jobs verwalten Sie mit `pvesr`, HA-Optionen mit `ha-manager set`.',
          en: 'Use `pvesr` for the jobs and `ha-manager set` for HA options.',
        },
        {
          de: 'Für jeden der beiden Gäste: `pvesr disable JOB` und `ha-manager set RESSOURCE --failback 0`',
          en: 'For each of the two guests: `pvesr disable JOB` and `ha-manager set RESOURCE --failback 0`',
        },
      ],
    },
    {
      ...STEP,
      id: 'power-on',
      title: { de: 'PMX1 wieder einschalten', en: 'Bring PMX1 back' },
      caption: {
        de: 'Schalten Sie PMX1 ein und warten Sie, bis er wieder im Cluster ist.',
        en: 'Power on PMX1 and wait until it has rejoined the cluster.',
      },
      say: {
        de: 'PMX1 startet die Gäste nicht, denn sie gehören jetzt PMX2. Die alten Disks sind noch vorhanden.',
        en: 'PMX1 does not start the guests, because PMX2 owns them now. Their old disks are still there.',
      },
      faults: [powerOn.fault],
      commands: [],
      buttons: [powerOn],
      checks: [
        {
          ...isBack,
          ...goal({
            de: 'PMX1 läuft und der Cluster zählt drei Stimmen',
            en: 'PMX1 is up and the cluster counts three votes',
          }),
        },
      ],
      hints: [
        {
          de: 'Wählen Sie „PMX1 einschalten“. `pvecm status` zeigt die Stimmen.',
          en: 'Select “Power on PMX1”. `pvecm status` shows the votes.',
        },
      ],
    },
    {
      ...STEP,
      id: 'rescue',
      title: { de: 'Nicht replizierte Daten retten', en: 'Rescue the unreplicated data' },
      caption: {
        de: 'Melden Sie sich mit Enter wieder an PMX1 an. Erstellen Sie dort einen Snapshot von tank/vm-100-disk-0 und kopieren Sie ihn nach tank/rescue-100.',
        en: 'Press Enter to log in to PMX1 again. Take a snapshot of tank/vm-100-disk-0 there and copy it to tank/rescue-100.',
      },
      say: {
        de: 'Die Fachabteilung kann die geretteten Daten jetzt vergleichen und nachtragen oder verwerfen. Das Dataset des Containers ließe sich genauso retten.',
        en: 'The data’s owners can now review the rescued changes and merge or discard them. The container’s dataset could be rescued the same way.',
      },
      commands: [
        { on: 'PMX1', line: `zfs snapshot ${DISK}@rescue` },
        { on: 'PMX1', line: `zfs send ${DISK}@rescue | zfs recv tank/rescue-100` },
      ],
      checks: [
        {
          id: 'saved',
          isMet: (world) =>
            commonSnapshots(world, 'PMX1', DISK, 'tank/rescue-100') > 0 &&
            !haveSameSnapshot(world, 'vmdata:vm-100-disk-0', 'PMX1', 'PMX2'),
          ...goal({
            de: 'tank/rescue-100 enthält einen neuen Snapshot der Disk',
            en: 'tank/rescue-100 holds a new snapshot of the disk',
          }),
        },
      ],
      hints: [
        {
          de: 'Erstellen Sie einen neuen Snapshot. Dem Replikations-Snapshot fehlen die letzten Änderungen.',
          en: 'Take a new snapshot. The replication snapshot does not contain the latest changes.',
        },
        {
          de: '`zfs snapshot DATASET@rescue`, dann `zfs send DATASET@rescue | zfs recv tank/rescue-100`',
          en: '`zfs snapshot DATASET@rescue`, then `zfs send DATASET@rescue | zfs recv tank/rescue-100`',
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 600_000,
      waitMs: 360_000,
      id: 'replicate',
      title: { de: 'Die Replikation fortsetzen', en: 'Resume replication' },
      caption: {
        de: 'Aktivieren Sie auf PMX2 die Jobs 100-0 und 101-0 und warten Sie ihren nächsten Lauf ab.',
        en: 'On PMX2, enable the jobs 100-0 and 101-0 and wait for their next run.',
      },
      say: {
        de: 'Die alten Disks auf PMX1 sind jetzt überschrieben. Ihre Kopie in tank/rescue-100 bleibt erhalten.',
        en: 'The old disks on PMX1 have now been overwritten. Your copy in tank/rescue-100 is safe.',
      },
      commands: [
        ...JOBS.map((job) => ({ on: 'PMX2', line: `pvesr enable ${job}` })),
        ...JOBS.map((job) => ({ on: 'PMX2', line: `pvesr schedule-now ${job}` })),
      ],
      checks: [
        {
          id: 'synced',
          isMet: (world) => isReplicated(world, 'PMX2', ...JOBS),
          ...goal({ de: 'Beide Gäste sind nach PMX1 repliziert', en: 'Both guests are replicated to PMX1' }),
        },
      ],
      hints: [
        {
          de: 'Für beide Jobs: `pvesr enable JOB`, dann `pvesr schedule-now JOB`',
          en: 'For both jobs: `pvesr enable JOB`, then `pvesr schedule-now JOB`',
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 600_000,
      waitMs: 180_000,
      id: 'home',
      title: { de: 'Die Gäste zurückmigrieren', en: 'Migrate the guests back' },
      caption: {
        de: 'Migrieren Sie `vm:100` und `ct:101` mit `ha-manager` zurück nach PMX1.',
        en: 'Use `ha-manager` to migrate `vm:100` and `ct:101` back to PMX1.',
      },
      say: {
        de: 'Die VM wurde live migriert, der Container mit einem Neustart. `failback` steht weiterhin auf 0.',
        en: 'The VM migrated live and the container restarted. Remember that `failback` is still 0.',
      },
      commands: SERVICES.map((sid) => ({ on: 'PMX2', line: `ha-manager migrate ${sid} PMX1` })),
      checks: [
        {
          ...areHome,
          isMet: (world) => areHome.isMet(world) && isStartedByHa(world, 'PMX1', 'PMX1', ...SERVICES),
          ...goal({ de: 'Beide Gäste laufen auf PMX1', en: 'Both guests are running on PMX1' }),
        },
      ],
      hints: [{ de: '`ha-manager migrate RESSOURCE NODE`', en: '`ha-manager migrate RESOURCE NODE`' }],
    },
  ],
  wrongTurn: {
    at: 'hold',
    step: {
      ...STEP,
      timeoutMs: 900_000,
      id: 'too-soon',
      title: { de: 'PMX1 zu früh einschalten', en: 'Powering on PMX1 too early' },
      caption: {
        de: 'Jemand schaltet PMX1 ein, ohne vorher die Replikation zu deaktivieren.',
        en: 'Someone powers on PMX1 without disabling replication first.',
      },
      say: {
        de: 'Alles ist grün, die Gäste sind sogar von selbst zurückgekehrt. Dabei wurden die alten Disks auf PMX1 überschrieben, und mit ihnen die Minuten vor dem Ausfall. Jetzt hilft nur noch ein Backup.',
        en: 'Everything is green, and the guests have even moved back by themselves. That has overwritten the old disks on PMX1, and with them the minutes before the failure. Only a backup helps now.',
      },
      faults: [powerOn.fault],
      commands: [],
      checks: [isBack, areHome],
    },
    wayBack: {
      ...STEP,
      id: 'keep',
      title: { de: 'Festhalten, was noch da ist', en: 'Keep what is still there' },
      caption: {
        de: 'Was fehlt, tragen die Anwender nach. Legen Sie vorher eine Kopie des jetzigen Stands beiseite, damit sich beides vergleichen lässt.',
        en: 'Users have to re-enter the lost data. Save a copy of the current state first, for comparison.',
      },
      say: {
        de: 'Führen Sie künftig `pvesr disable` aus, bevor Sie den Node einschalten. Nehmen Sie das in Ihren Notfallplan auf.',
        en: 'Next time, run `pvesr disable` before you power on the node. Add this to your emergency procedure.',
      },
      commands: [
        {
          on: 'PMX1',
          line: `zfs send $(zfs list -Ho name -t snapshot ${DISK} | tail -n 1) | zfs recv tank/state-100`,
        },
      ],
      checks: [
        {
          id: 'kept',
          isMet: (world) => commonSnapshots(world, 'PMX1', DISK, 'tank/state-100') > 0,
          reason: {
            de: 'In tank/state-100 liegt noch keine Kopie.',
            en: 'There is no copy in tank/state-100 yet.',
          },
        },
      ],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Stellen Sie im BIOS ein, dass der Server nach einem Stromausfall aus bleibt. Sonst startet die Replikation, bevor Sie eingreifen können.',
    en: 'The commands are the same. Set the BIOS to keep the server off after a power cut. Otherwise replication resumes before you can intervene.',
  },
};
