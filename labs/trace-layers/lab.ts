/** L4.4: from a directory down to the disk, which says how it is, and the data to a safe place. */
import { isPoolHealthy } from '../../src/course/exercise/facts/cluster.ts';
import { diskBehind, readErrorsOf } from '../../src/course/exercise/facts/hosts.ts';
import { hasFile } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { option, same } from '../options.ts';

const DIRECTORY = '/srv/backup';
const FILE = 'db.dump';
const DISKS = ['sda', 'sdc', 'sde'] as const;

export const lab: Lab = {
  id: 'L4.4',
  title: { de: 'Lesefehler bis zur Disk verfolgen', en: 'Trace read errors to a disk' },
  goal: {
    de: 'Zugriffe auf `/srv/backup` auf PMX1 stocken. Sie finden die defekte Disk und bringen die Daten in Sicherheit.',
    en: 'Reads from `/srv/backup` on PMX1 keep stalling. Find the failing disk and move the data to safety.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      { de: 'Ein Dateisystem auf einer Partition.', en: 'A file system on a partition.' },
      'zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
      'sgdisk -n 1:0:0 -t 1:8300 /dev/sde',
      `mkfs.ext4 -q /dev/sde1; mkdir ${DIRECTORY}; mount /dev/sde1 ${DIRECTORY}`,
      `dd if=/dev/urandom of=${DIRECTORY}/${FILE} bs=1M count=64`,
    ),
    {
      ...found('PMX1', { de: 'Eine Disk lässt nach.', en: 'A disk is wearing out.' }, 'clear'),
      faults: [{ kind: 'disk-errors', host: 'PMX1', disk: 'sde', readPercent: 20, writePercent: 0 }],
    },
  ],
  steps: [
    {
      ...STEP,
      id: 'down',
      conceal: true,
      title: { de: 'Die Disk finden und prüfen', en: 'Find and check the disk' },
      caption: {
        de: 'Finden Sie mit `lsblk` die Disk hinter `/srv/backup`. Lesen Sie dann mit `smartctl -a` ihre SMART-Werte.',
        en: 'Use `lsblk` to find the disk behind `/srv/backup`. Then read its SMART data with `smartctl -a`.',
      },
      say: {
        de: 'Die Disk zählt ihre Lesefehler, aber das Dateisystem wertet sie nicht aus. Das SMART-Gesamturteil lautet weiterhin PASSED.',
        en: 'The disk counts its read errors, but the file system never checks them. The overall SMART result is still PASSED.',
      },
      commands: [
        { on: 'PMX1', line: 'lsblk' },
        { on: 'PMX1', line: 'smartctl -a /dev/sde' },
      ],
      checks: [],
      questions: [
        {
          id: 'disk',
          question: {
            de: `Auf welcher Disk liegt \`${DIRECTORY}\`?`,
            en: `Which disk is \`${DIRECTORY}\` on?`,
          },
          key: (world) => ({
            type: 'single',
            options: DISKS.map((disk) =>
              option(same(disk), diskBehind(world, 'PMX1', DIRECTORY) === disk, {
                de: '`lsblk` zeigt den Einhängepunkt neben der Partition und die Disk darüber.',
                en: '`lsblk` shows the mount point beside the partition, and the disk above it.',
              }),
            ),
          }),
        },
        {
          id: 'errors',
          question: {
            de: 'Welchen Rohwert hat `Raw_Read_Error_Rate` dort?',
            en: 'What raw value does `Raw_Read_Error_Rate` have there?',
          },
          key: (world) => ({
            type: 'numeric',
            answer: {
              value: readErrorsOf(world, 'PMX1', diskBehind(world, 'PMX1', DIRECTORY)),
              tolerance: 0,
            },
            why: { de: 'Bei den anderen Disks steht dort 0.', en: 'The other disks have 0 there.' },
            errors: [
              {
                value: 0,
                why: { de: 'Das ist eine andere Disk.', en: 'That is a different disk.' },
              },
              {
                value: 100 - readErrorsOf(world, 'PMX1', diskBehind(world, 'PMX1', DIRECTORY)),
                why: {
                  de: 'Das ist der normalisierte Wert aus der Spalte VALUE. Der Rohwert steht ganz rechts.',
                  en: 'That is the normalised VALUE. The raw value is on the far right.',
                },
              },
            ],
          }),
        },
      ],
      hints: [{ de: '`lsblk`, dann `smartctl -a /dev/DISK`.', en: '`lsblk`, then `smartctl -a /dev/DISK`.' }],
    },
    {
      ...STEP,
      id: 'safe',
      title: { de: 'Die Datei auf ZFS kopieren', en: 'Copy the file to ZFS' },
      caption: {
        de: `Der Pool tank ist gespiegelt. Kopieren Sie \`${DIRECTORY}/${FILE}\` dorthin, bevor die Disk ganz ausfällt.`,
        en: `The pool tank is mirrored. Copy \`${DIRECTORY}/${FILE}\` to it before the disk fails completely.`,
      },
      say: {
        de: 'Ab hier merkt ZFS jeden falschen Block. Ob die Datei schon vorher falsch war, weiß es nicht: Dafür bräuchten Sie eine Prüfsumme von damals.',
        en: 'From now on, ZFS detects any corrupt block. It cannot tell whether the file was already corrupt; that would take an earlier checksum.',
      },
      commands: [{ on: 'PMX1', line: `cp ${DIRECTORY}/${FILE} /tank/; sync` }],
      checks: [
        {
          id: 'copied',
          isMet: (world) => isPoolHealthy(world, 'PMX1', 'tank') && hasFile(world, 'PMX1', 'tank', FILE),
          ...goal({ de: `\`${FILE}\` liegt im Pool tank`, en: `\`${FILE}\` is in the pool tank` }),
        },
      ],
      hints: [
        { de: 'Der Pool ist unter `/tank` eingehängt.', en: 'The pool is mounted at `/tank`.' },
        { de: '`cp DATEI /tank/`', en: '`cp FILE /tank/`' },
      ],
    },
  ],
  onHardware: {
    de: '`smartctl` liegt im Paket `smartmontools`. Jeder Hersteller zählt anders; vergleichen Sie mit baugleichen Disks. Hinter einem RAID-Controller brauchen Sie dafür `-d`.',
    en: '`smartctl` comes with the package `smartmontools`. Every manufacturer counts differently; compare with disks of the same model. Behind a RAID controller you need `-d` for it.',
  },
};
