/** L0.1: a server that somebody else set up: which version, which pools, and is everything well? */
import { isPoolHealthy } from '../../src/course/exercise/facts/cluster.ts';
import { versionsOf } from '../../src/course/exercise/facts/hosts.ts';
import { missingMembers, poolStateOf } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { option, same } from '../options.ts';

const STATES = {
  ONLINE: {
    de: 'ONLINE bedeutet, dass alle Disks verfügbar sind.',
    en: 'ONLINE means that all disks are available.',
  },
  DEGRADED: {
    de: 'Eine Disk fehlt, aber alle Daten sind noch lesbar.',
    en: 'A disk is missing, but all data is still readable.',
  },
  FAULTED: {
    de: 'FAULTED bedeutet, dass der Pool nicht nutzbar ist.',
    en: 'FAULTED means that the pool is unusable.',
  },
} as const;

export const lab: Lab = {
  id: 'L0.1',
  title: { de: 'Einen fremden Server kennenlernen', en: 'Get to know a server' },
  goal: {
    de: 'Sie übernehmen den Server PMX1, auf dem angeblich alles läuft. Prüfen Sie Version und Storage.',
    en: 'You have inherited the server PMX1 and are told that all is well. Check its version and storage.',
  },
  scenario: 'empty-pair',
  view: 'pool',
  before: [
    found(
      'PMX1',
      { de: 'Ein Pool auf zwei Disks.', en: 'A pool on two disks.' },
      'zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B',
    ),
    {
      ...found('PMX1', { de: 'Eine Disk fehlt.', en: 'A disk is missing.' }, 'sleep 10; clear'),
      faults: [{ kind: 'pull-disk', host: 'PMX1', disk: 'nvme1n1' }],
    },
  ],
  steps: [
    {
      ...STEP,
      id: 'version',
      conceal: true,
      title: { de: 'Die Version abfragen', en: 'Check the version' },
      caption: {
        de: 'Geben Sie im Terminal `pveversion` ein und drücken Sie Enter. Die Tabulatortaste vervollständigt Befehle.',
        en: 'Type `pveversion` in the terminal and press Enter. The Tab key completes commands.',
      },
      say: {
        de: 'Diese Zeile gehört in jede Anfrage beim Support.',
        en: 'This line belongs in every support request.',
      },
      commands: [{ on: 'PMX1', line: 'pveversion' }],
      checks: [],
      questions: [
        {
          id: 'manager',
          question: {
            de: 'Welche Version von Proxmox VE läuft hier?',
            en: 'Which version of Proxmox VE runs here?',
          },
          key: (world) => {
            const { manager, kernel, commit } = versionsOf(world, 'PMX1');
            return {
              type: 'single',
              options: [
                option(same(kernel), false, { de: 'Das ist der Kernel.', en: 'That is the kernel.' }),
                option(same(manager), true, {
                  de: 'Sie steht hinter „pve-manager/“.',
                  en: 'The version follows “pve-manager/”.',
                }),
                option(same(commit), false, {
                  de: 'Das ist der Quelltextstand, aus dem das Paket gebaut wurde.',
                  en: 'That is the commit the package was built from.',
                }),
              ],
            };
          },
        },
      ],
      hints: [
        { de: 'Die Version steht hinter „pve-manager/“.', en: 'Look at the number after “pve-manager/”.' },
        same('`pveversion`'),
      ],
    },
    {
      ...STEP,
      id: 'pool',
      conceal: true,
      title: { de: 'Den Pool prüfen', en: 'Check the pool' },
      caption: {
        de: 'Die Daten liegen im ZFS-Pool tank. Prüfen Sie seinen Zustand mit `zpool status`.',
        en: 'The data is stored in the ZFS pool tank. Check its health with `zpool status`.',
      },
      say: {
        de: 'Im Betrieb fällt das nicht auf, denn alle Dateien sind lesbar. Fiele auch die zweite Disk aus, wären sie verloren.',
        en: 'Users would not notice, because all files are readable. If the second disk failed too, they would be lost.',
      },
      commands: [{ on: 'PMX1', line: 'zpool status' }],
      checks: [],
      questions: [
        {
          id: 'state',
          question: { de: 'Was steht hinter `state:`?', en: 'What does the `state:` line show?' },
          key: (world) => ({
            type: 'single',
            options: (['ONLINE', 'DEGRADED', 'FAULTED'] as const).map((state) =>
              option(same(state), poolStateOf(world, 'PMX1', 'tank') === state, STATES[state]),
            ),
          }),
        },
        {
          id: 'disk',
          question: { de: 'Welche Disk fehlt?', en: 'Which disk is missing?' },
          key: (world) => ({
            type: 'single',
            options: ['nvme-A', 'nvme-B'].map((disk) =>
              option(same(disk), missingMembers(world, 'PMX1', 'tank').includes(disk), {
                de: 'Der Baum unter `config:` nennt jede Disk mit ihrem Zustand.',
                en: 'The tree below `config:` has every disk with its state.',
              }),
            ),
          }),
        },
      ],
      hints: [
        {
          de: 'Lesen Sie die Zeile `state:` und die Disks unter `config:`.',
          en: 'Read the `state:` line and the disks under `config:`.',
        },
        same('`zpool status`'),
      ],
    },
    {
      ...STEP,
      id: 'mend',
      title: { de: 'Die Disk wieder einstecken', en: 'Reseat the disk' },
      caption: {
        de: 'Die Disk sitzt nicht richtig im Schacht. Stecken Sie sie wieder ein.',
        en: 'The disk has come loose in its bay. Plug it back in.',
      },
      say: {
        de: 'ZFS hat nur nachgeholt, was in der Zwischenzeit geschrieben wurde. Das heißt Resilver.',
        en: 'ZFS copied only the data written while the disk was missing. This is called a resilver.',
      },
      faults: [{ kind: 'plug-disk', host: 'PMX1', disk: 'nvme1n1' }],
      commands: [{ on: 'PMX1', line: 'sleep 5; zpool status' }],
      buttons: [
        {
          label: { de: 'Disk einstecken', en: 'Plug in the disk' },
          fault: { kind: 'plug-disk', host: 'PMX1', disk: 'nvme1n1' },
        },
      ],
      checks: [
        {
          id: 'online',
          isMet: (world) => isPoolHealthy(world, 'PMX1', 'tank'),
          ...goal({ de: 'Der Pool tank ist ONLINE', en: 'The pool tank is ONLINE' }),
        },
      ],
      hints: [
        {
          de: 'Wählen Sie „Disk einstecken“ und prüfen Sie das Ergebnis mit `zpool status`.',
          en: 'Select “Plug in the disk” and check the result with `zpool status`.',
        },
      ],
    },
  ],
  onHardware: {
    de: 'Die Befehle sind dieselben. Bleibt die Disk danach OFFLINE oder REMOVED, hilft `zpool online POOL DISK`.',
    en: 'The commands are the same. If the disk stays OFFLINE or REMOVED afterwards, `zpool online POOL DISK` helps.',
  },
};
