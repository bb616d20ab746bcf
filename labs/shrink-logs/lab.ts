/** L5.4: one dataset eats the pool; compression gives the room back, and a limit keeps it. */
import { compressRatio, fileSize, hasRoomKept, usedBytes } from '../../src/course/exercise/facts/datasets.ts';
import { arcLimitBytes } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, MIB, STEP } from '../lab-steps.ts';
import { same } from '../options.ts';

const LOGS = 'data/logs';
const DATABASE = 'data/db';
/** What the database needs tonight. */
const NEEDED_MIB = 600;
const SMALL_BYTES = 100 * MIB;
const LOG_BYTES = 400 * MIB;
/** What the read cache may take: 1 GiB. */
const CACHE_BYTES = 1024 * MIB;
const REWRITE = 'zfs rewrite /data/logs/access.log; zpool sync';

const isSmall = {
  id: 'small',
  isMet: (world) => usedBytes(world, 'PMX1', LOGS) < SMALL_BYTES,
  ...goal({ de: `${LOGS} belegt weniger als 100 MiB`, en: `${LOGS} uses less than 100 MiB` }),
} satisfies Lab['steps'][number]['checks'][number];

const isKept = {
  id: 'kept',
  isMet: (world) => fileSize(world, 'PMX1', LOGS, 'access.log') >= LOG_BYTES,
  reason: {
    de: 'Die Logs werden noch gebraucht und dürfen nicht gelöscht werden. Setzen Sie den Schritt zurück.',
    en: 'The logs are still needed and must not be deleted. Reset the step.',
  },
} satisfies Lab['steps'][number]['checks'][number];

export const lab: Lab = {
  id: 'L5.4',
  title: { de: 'Platz schaffen, ohne etwas zu löschen', en: 'Free up space without deleting anything' },
  goal: {
    de: `Auf PMX1 teilen sich ${LOGS} und ${DATABASE} einen kleinen Pool. Die Logs belegen die Hälfte, und die Datenbank braucht heute Nacht ${NEEDED_MIB} MiB.`,
    en: `On PMX1, ${LOGS} and ${DATABASE} share a small pool. The logs take half of it, and the database needs ${NEEDED_MIB} MiB tonight.`,
  },
  scenario: 'empty-pair',
  view: 'pool',
  needsNewest: true,
  before: [
    found(
      'PMX1',
      { de: 'Ein voller Pool.', en: 'A full pool.' },
      'truncate -s 1G /root/disk.img; zpool create data /root/disk.img',
      `zfs create -o compression=off ${LOGS}; zfs create ${DATABASE}`,
      'yes "GET /index.html 200 web1 Mozilla/5.0" | head -c 400M > /data/logs/access.log; zpool sync; clear',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'compress',
      title: { de: 'Die Logs komprimieren', en: 'Compress the logs' },
      caption: {
        de: `Schalten Sie \`compression\` für ${LOGS} ein. Schreiben Sie dann \`/data/logs/access.log\` mit \`zfs rewrite\` neu, damit auch die vorhandenen Blöcke komprimiert werden.`,
        en: `Turn on \`compression\` for ${LOGS}. Then run \`zfs rewrite\` on \`/data/logs/access.log\` to compress the existing blocks too.`,
      },
      say: {
        de: 'Kompression gilt nur für neu geschriebene Blöcke. Der frei gewordene Platz steht allen Datasets zur Verfügung.',
        en: 'Compression applies only to newly written blocks. The freed space is available to all datasets.',
      },
      commands: [
        { on: 'PMX1', line: `zfs set compression=on ${LOGS}` },
        { on: 'PMX1', line: REWRITE },
        { on: 'PMX1', line: `zfs get compressratio,compression ${LOGS}` },
      ],
      checks: [isSmall, isKept],
      questions: [
        {
          id: 'ratio',
          question: {
            de: 'Welchen Faktor zeigt `zfs get compressratio data/logs`? Geben Sie nur die Zahl ein.',
            en: 'What ratio does `zfs get compressratio data/logs` show? Enter just the number.',
          },
          key: (world) => {
            const ratio = compressRatio(world, 'PMX1', LOGS);
            return {
              type: 'numeric',
              answer: { value: ratio, tolerance: 0.1 },
              why: {
                de: 'So stark schrumpft nur, was sich ständig wiederholt.',
                en: 'Only highly repetitive data compresses this well.',
              },
              errors: [
                {
                  value: 1,
                  why: {
                    de: 'Das war der Wert vor dem Neuschreiben.',
                    en: 'That was the value before the rewrite.',
                  },
                },
              ],
            };
          },
        },
      ],
      hints: [
        {
          de: 'Setzen Sie zuerst die Eigenschaft. `cp` genügt danach nicht, denn es klont die alten Blöcke nur.',
          en: 'Set the property first. `cp` is not enough afterwards, because it only clones the old blocks.',
        },
        {
          de: '`zfs set compression=on DATASET`, dann `zfs rewrite DATEI`',
          en: '`zfs set compression=on DATASET`, then `zfs rewrite FILE`',
        },
      ],
    },
    {
      ...STEP,
      id: 'limit',
      title: { de: 'Platz für die Datenbank reservieren', en: 'Reserve space for the database' },
      caption: {
        de: `Garantieren Sie ${DATABASE} mindestens ${NEEDED_MIB} MiB, auch wenn die Logs weiter wachsen.`,
        en: `Guarantee ${DATABASE} at least ${NEEDED_MIB} MiB, even if the logs keep growing.`,
      },
      say: {
        de: 'Anders als eine Partitionsgröße können Sie diese Eigenschaft jederzeit ändern.',
        en: 'Unlike a partition size, this property can be changed at any time.',
      },
      commands: [{ on: 'PMX1', line: `zfs set reservation=${NEEDED_MIB}M ${DATABASE}` }],
      checks: [
        {
          id: 'kept',
          isMet: (world) => hasRoomKept(world, 'PMX1', DATABASE, LOGS, NEEDED_MIB * MIB),
          ...goal({
            de: `Für ${DATABASE} sind ${NEEDED_MIB} MiB garantiert`,
            en: `${DATABASE} is guaranteed ${NEEDED_MIB} MiB`,
          }),
        },
      ],
      hints: [
        {
          de: 'Setzen Sie eine Garantie für die Datenbank (`reservation`) oder eine Obergrenze für die Logs (`quota`).',
          en: 'Set either a guarantee for the database (`reservation`) or an upper limit for the logs (`quota`).',
        },
        same(`\`zfs set reservation=${NEEDED_MIB}M ${DATABASE}\``),
      ],
    },
    {
      ...STEP,
      id: 'cache',
      title: { de: 'Den ARC begrenzen', en: 'Limit the ARC' },
      caption: {
        de: 'Begrenzen Sie den Lesecache (ARC) mit dem Parameter `zfs_arc_max` auf 1 GiB, angegeben in Byte: sofort unter `/sys/module/zfs/parameters/`, dauerhaft in `/etc/modprobe.d/zfs.conf`.',
        en: 'Limit the read cache (ARC) to 1 GiB with the parameter `zfs_arc_max`, in bytes. Set it now under `/sys/module/zfs/parameters/` and permanently in `/etc/modprobe.d/zfs.conf`.',
      },
      say: {
        de: 'Nötig ist das selten: Brauchen Gäste RAM, gibt der ARC ihn zurück. Eine feste Grenze macht den Rest aber berechenbar.',
        en: 'This is seldom necessary: when guests need memory, the ARC gives it back. But a fixed limit makes the rest predictable.',
      },
      commands: [
        { on: 'PMX1', line: `echo ${CACHE_BYTES} > /sys/module/zfs/parameters/zfs_arc_max` },
        { on: 'PMX1', line: `echo "options zfs zfs_arc_max=${CACHE_BYTES}" > /etc/modprobe.d/zfs.conf` },
        { on: 'PMX1', line: 'grep c_max /proc/spl/kstat/zfs/arcstats' },
      ],
      checks: [
        {
          id: 'now',
          isMet: (world) => arcLimitBytes(world, 'PMX1', 'now') <= CACHE_BYTES,
          ...goal({ de: 'Der ARC ist jetzt auf 1 GiB begrenzt', en: 'The ARC is limited to 1 GiB now' }),
        },
        {
          id: 'next-boot',
          isMet: (world) => arcLimitBytes(world, 'PMX1', 'next-boot') <= CACHE_BYTES,
          ...goal({ de: 'Die Grenze gilt auch nach einem Neustart', en: 'The limit survives a reboot' }),
        },
      ],
      hints: [
        { de: `1 GiB sind \`${CACHE_BYTES}\` Byte.`, en: `1 GiB is \`${CACHE_BYTES}\` bytes.` },
        same(
          '`echo BYTES > /sys/module/zfs/parameters/zfs_arc_max`, `echo "options zfs zfs_arc_max=BYTES" > /etc/modprobe.d/zfs.conf`',
        ),
      ],
    },
  ],
  wrongTurn: {
    at: 'compress',
    step: {
      ...STEP,
      id: 'only-set',
      title: { de: 'Kompression ohne Neuschreiben', en: 'Compression without rewriting' },
      caption: {
        de: 'Jemand setzt nur `compression=on` und erwartet freien Platz.',
        en: 'Someone only sets `compression=on` and expects to gain space.',
      },
      say: {
        de: '`compressratio` bleibt bei `1.00x`. Was schon auf der Disk liegt, fasst ZFS nicht an.',
        en: '`compressratio` stays at `1.00x`. ZFS does not touch data that is already on disk.',
      },
      commands: [
        { on: 'PMX1', line: `zfs set compression=on ${LOGS}; zfs get compressratio ${LOGS}` },
        { on: 'PMX1', line: 'zfs list' },
      ],
      checks: [
        {
          id: 'large',
          isMet: (world) => usedBytes(world, 'PMX1', LOGS) > SMALL_BYTES,
          reason: { de: 'Das Dataset ist bereits kleiner geworden.', en: 'The dataset has already shrunk.' },
        },
      ],
    },
    wayBack: {
      ...STEP,
      id: 'rewrite',
      title: { de: 'Neu schreiben', en: 'Rewrite the file' },
      caption: {
        de: 'Die Datei wird an Ort und Stelle neu geschrieben, diesmal komprimiert.',
        en: 'The file is rewritten in place, compressed this time.',
      },
      say: {
        de: 'Bei vielen Dateien geht es mit `zfs rewrite -r ORDNER`. Ältere Snapshots halten den alten Platz allerdings fest.',
        en: 'For many files, use `zfs rewrite -r DIRECTORY`. Older snapshots still hold the uncompressed blocks.',
      },
      commands: [{ on: 'PMX1', line: REWRITE }],
      checks: [isSmall, isKept],
    },
  },
  onHardware: {
    de: 'Auf einem neuen Pool ist die Kompression schon an; lassen Sie sie an. `zfs rewrite` gibt es seit OpenZFS 2.3.4. Es wirkt nur auf Dateien, nicht auf VM-Disks (zvols), und die nächste Replikation überträgt diese Dateien vollständig. Einen Bericht über den ARC liefert `arc_summary`, das ab OpenZFS 2.4 (Proxmox VE 9.2) `zarcsummary` heißt. Liegt auch das System auf ZFS, führen Sie nach dem Ändern der ARC-Grenze noch `update-initramfs -u -k all` aus.',
    en: 'Compression is already enabled on a new pool; leave it on. `zfs rewrite` was added in OpenZFS 2.3.4. It works only on files, not on VM disks (zvols), and the next replication run sends those files in full. For a report on the ARC, use `arc_summary`, which OpenZFS 2.4 (Proxmox VE 9.2) renames to `zarcsummary`. If the root file system is on ZFS, also run `update-initramfs -u -k all` after changing the ARC limit.',
  },
};
