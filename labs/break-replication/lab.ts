/** LAB-09: replication works, fails unnoticed, and is mended. */
import {
  failedRuns,
  isReplicated,
  replicationIntervalS,
  secondsSinceSync,
} from '../../src/course/exercise/facts/cluster.ts';
import { availableBytes } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { goal, MIB, STEP } from '../lab-steps.ts';
import { addGuests } from '../live-demo/add-guests.ts';
import { addWitness } from '../live-demo/add-witness.ts';
import { buildCluster } from '../live-demo/build-cluster.ts';
import { shareStorage } from '../live-demo/share-storage.ts';
import { reading } from '../observations.ts';

const untilHeartbeat = addGuests.slice(
  0,
  addGuests.findIndex(({ id }) => id === 'replicate'),
);
const HALF_AN_HOUR_S = 1800;
/** A limit below what is taken would be refused. */
const FILL = 'zfs set quota=$(zfs get -Hpo value used tank) tank';

const mended = {
  id: 'mended',
  isMet: (world) =>
    isReplicated(world, 'PMX1', '100-0') && (secondsSinceSync(world, 'PMX1', '100-0') ?? Infinity) < 300,
  ...goal({ de: 'Job 100-0 ist wieder erfolgreich gelaufen', en: 'Job 100-0 has succeeded again' }),
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'LAB-09',
  title: { de: 'Replikation einrichten und kaputtmachen', en: 'Set up and break replication' },
  goal: {
    de: 'Sie replizieren VM 100 nach PMX2, lassen den Ziel-Pool volllaufen und reparieren den Job.',
    en: 'Replicate VM 100 to PMX2, fill up the target pool, then repair the job.',
  },
  scenario: 'empty-pair',
  before: [...buildCluster, ...addWitness, ...shareStorage, ...untilHeartbeat],
  steps: [
    {
      ...STEP,
      waitMs: 360_000,
      id: 'job',
      title: { de: 'Replikationsjob anlegen', en: 'Create the replication job' },
      caption: {
        de: 'Legen Sie auf PMX1 mit `pvesr` den Job 100-0 an, der VM 100 alle fünf Minuten nach PMX2 repliziert. Warten Sie den ersten Lauf ab.',
        en: 'On PMX1, use `pvesr` to create job 100-0, which replicates VM 100 to PMX2 every five minutes. Wait for the first run.',
      },
      say: {
        de: 'Der erste Lauf überträgt alles, jeder weitere nur das Delta. `pvesr status` zeigt FailCount 0.',
        en: 'The first run sends everything, every later one only the delta. `pvesr status` shows FailCount 0.',
      },
      commands: [
        { on: 'PMX1', line: "pvesr create-local-job 100-0 PMX2 --schedule '*/5'" },
        { on: 'PMX1', line: 'pvesr schedule-now 100-0' },
      ],
      checks: [
        {
          id: 'synced',
          isMet: (world) => isReplicated(world, 'PMX1', '100-0'),
          ...goal({
            de: 'Job 100-0 ist einmal erfolgreich gelaufen',
            en: 'Job 100-0 has completed its first run',
          }),
        },
        {
          id: 'interval',
          isMet: (world) => [undefined, 300].includes(replicationIntervalS(world, 'PMX1', '100-0')),
          reason: {
            de: 'Job 100-0 läuft nicht alle fünf Minuten. Ändern Sie den Zeitplan mit `pvesr update`.',
            en: 'Job 100-0 does not run every five minutes. Change its schedule with `pvesr update`.',
          },
        },
      ],
      hints: [
        {
          de: 'Der Zeitplan `*/5` bedeutet „alle fünf Minuten“. Der Scheduler startet Jobs zur vollen Minute.',
          en: 'The schedule `*/5` means “every five minutes”. The scheduler starts jobs on the minute.',
        },
        {
          de: "`pvesr create-local-job JOB ZIEL --schedule '*/5'`",
          en: "`pvesr create-local-job JOB TARGET --schedule '*/5'`",
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 900_000,
      waitMs: 360_000,
      id: 'break',
      title: { de: 'Den Ziel-Pool füllen', en: 'Fill the target pool' },
      caption: {
        de: 'Simulieren Sie einen vollen Pool: Setzen Sie auf PMX2 die `quota` von tank auf den aktuell belegten Platz. Prüfen Sie nach dem nächsten Lauf `pvesr status` auf PMX1.',
        en: 'Simulate a full pool: on PMX2, set the `quota` of tank to the space it currently uses. After the next run, check `pvesr status` on PMX1.',
      },
      questions: [
        reading(
          'failures',
          { de: 'Welchen FailCount hat Job 100-0 jetzt?', en: 'What is the FailCount of job 100-0 now?' },
          (world) => ({ value: failedRuns(world, 'PMX1', '100-0'), tolerance: 0 }),
          {
            de: 'FailCount zählt die Fehlschläge seit dem letzten erfolgreichen Lauf.',
            en: 'FailCount counts the failures since the last successful run.',
          },
        ),
      ],
      say: {
        de: 'Der Job wird nach 5, 10 und 15 Minuten wiederholt, danach alle 30 Minuten. Die VM läuft unbeeindruckt weiter.',
        en: 'The job is retried after 5, 10 and 15 minutes, then every 30 minutes. The VM itself is unaffected.',
      },
      commands: [
        { on: 'PMX2', line: FILL },
        { on: 'PMX1', line: 'pvesr schedule-now 100-0' },
      ],
      checks: [
        {
          id: 'failed',
          isMet: (world) => failedRuns(world, 'PMX1', '100-0') > 0,
          ...goal({ de: 'Die Replikation schlägt fehl', en: 'Replication is failing' }),
        },
        {
          id: 'source',
          isMet: (world) => availableBytes(world, 'PMX1', 'tank') > 100 * MIB,
          reason: {
            de: 'Sie haben den Pool auf PMX1 begrenzt, wo die VM läuft. Entfernen Sie diese Quota und setzen Sie sie auf PMX2.',
            en: 'You have limited the pool on PMX1, where the VM runs. Remove that quota and set it on PMX2.',
          },
        },
      ],
      hints: [
        {
          de: '`zfs get -Hpo value used tank` zeigt den belegten Platz in Byte. Eine kleinere Quota lehnt ZFS ab.',
          en: '`zfs get -Hpo value used tank` prints the used space in bytes. ZFS rejects a smaller quota.',
        },
        {
          de: 'Auf PMX2: `zfs set quota=$(zfs get -Hpo value used tank) tank`. Auf PMX1 zieht `pvesr schedule-now 100-0` den nächsten Lauf vor.',
          en: 'On PMX2: `zfs set quota=$(zfs get -Hpo value used tank) tank`. On PMX1, `pvesr schedule-now 100-0` brings the next run forward.',
        },
      ],
    },
    {
      ...STEP,
      timeoutMs: 900_000,
      waitMs: 120_000,
      id: 'mend',
      title: { de: 'Die Replikation reparieren', en: 'Repair replication' },
      caption: {
        de: 'Entfernen Sie die Quota auf PMX2. Stoßen Sie dann auf PMX1 den Job an, statt auf die Wiederholung zu warten.',
        en: 'Remove the quota on PMX2. Then trigger the job on PMX1 instead of waiting for the retry.',
      },
      say: {
        de: 'FailCount ist wieder 0. Der Lauf ging vom alten gemeinsamen Snapshot aus, nichts musste neu übertragen werden.',
        en: 'FailCount is back to 0. The job resumed from the last common snapshot, so no full transfer was needed.',
      },
      commands: [
        { on: 'PMX2', line: 'zfs set quota=none tank' },
        { on: 'PMX1', line: 'pvesr schedule-now 100-0' },
      ],
      checks: [mended],
      hints: [
        { de: 'Der Wert `none` entfernt eine Quota.', en: 'The value `none` removes a quota.' },
        {
          de: 'Auf PMX2: `zfs set quota=none POOL`. Auf PMX1: `pvesr schedule-now JOB`',
          en: 'On PMX2: `zfs set quota=none POOL`. On PMX1: `pvesr schedule-now JOB`',
        },
      ],
    },
  ],
  wrongTurn: {
    at: 'break',
    step: {
      ...STEP,
      timeoutMs: 4_000_000,
      id: 'unnoticed',
      title: { de: 'Replikation ohne Überwachung', en: 'Unmonitored replication' },
      caption: {
        de: 'Der Pool auf PMX2 ist voll, und eine gute halbe Stunde lang fällt es niemandem auf.',
        en: 'The pool on PMX2 is full, and for more than half an hour nobody notices.',
      },
      say: {
        de: 'Fiele PMX1 jetzt aus, fehlte mehr als eine halbe Stunde, und nicht fünf Minuten.',
        en: 'If PMX1 failed now, more than half an hour would be missing, not five minutes.',
      },
      commands: [{ on: 'PMX2', line: FILL }],
      checks: [
        {
          id: 'old',
          isMet: (world) => (secondsSinceSync(world, 'PMX1', '100-0') ?? 0) > HALF_AN_HOUR_S,
          reason: {
            de: 'Der letzte gelungene Lauf ist noch keine halbe Stunde her.',
            en: 'The last successful run was less than half an hour ago.',
          },
        },
      ],
    },
    wayBack: {
      ...STEP,
      timeoutMs: 900_000,
      id: 'alert',
      title: { de: 'Reparieren und benachrichtigen lassen', en: 'Repair the job and set up alerts' },
      caption: {
        de: 'Schaffen Sie Platz, stoßen Sie den Job an und richten Sie Benachrichtigungen ein.',
        en: 'Free up space, trigger the job and set up notifications.',
      },
      say: {
        de: 'Proxmox VE meldet gescheiterte Läufe per Mail. Jemand muss sie lesen.',
        en: 'Proxmox VE reports failed runs by mail. Somebody has to read it.',
      },
      commands: [
        { on: 'PMX2', line: 'zfs set quota=none tank' },
        { on: 'PMX1', line: 'pvesr schedule-now 100-0' },
      ],
      checks: [mended],
    },
  },
  onHardware: {
    de: 'Die Befehle sind dieselben. Für die Replikation lohnt sich ein eigenes Netz: Datacenter → Options → Migration Settings gilt auch für sie.',
    en: 'The commands are the same. A dedicated network is worthwhile: Datacenter → Options → Migration Settings also applies to replication.',
  },
};
