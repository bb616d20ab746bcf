/** L1.4: one node does not answer; the other one knows who is hit, and reaches over when it is back. */
import { guestNode, isQuorate, isUp, memberCount, runsOn } from '../../src/course/exercise/facts/cluster.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { found, goal, STEP } from '../lab-steps.ts';
import { option, same } from '../options.ts';

const GUESTS = { '100': 'erp', '101': 'mail', '102': 'web' } as const;

/** The default table is so wide that these three columns are off screen. */
const LIST_VMS = 'pvesh get /cluster/resources --type vm --output-format yaml | grep -E "name|node|status"';

const powerOn = { kind: 'power-on', host: 'PMX1' } as const;

export const lab: Lab = {
  id: 'L1.4',
  title: { de: 'Den Ausfall vom anderen Node aus klären', en: 'Investigate an outage from the other node' },
  goal: {
    de: 'Das Telefon klingelt, und `https://pmx1:8006` antwortet nicht. Arbeiten Sie von PMX2 aus.',
    en: 'The phone is ringing, and `https://pmx1:8006` does not answer. Work from PMX2.',
  },
  scenario: 'pair',
  before: [
    found(
      'PMX1',
      { de: 'Gäste auf PMX1.', en: 'Guests on PMX1.' },
      'qm create 100 --name erp; qm start 100',
      'qm create 102 --name web; qm start 102',
    ),
    found(
      'PMX2',
      { de: 'Ein Gast auf PMX2.', en: 'A guest on PMX2.' },
      'qm create 101 --name mail; qm start 101; sleep 60',
    ),
    {
      ...found('PMX2', { de: 'PMX1 fällt aus.', en: 'PMX1 fails.' }, 'sleep 30; clear'),
      faults: [{ kind: 'power-off', host: 'PMX1' }],
    },
  ],
  steps: [
    {
      ...STEP,
      id: 'who',
      conceal: 'guests',
      title: { de: 'Betroffene VMs ermitteln', en: 'Find the affected VMs' },
      caption: {
        de: `Der Cluster hat drei VMs: erp, mail und web. Fragen Sie auf PMX2 deren Node und Status ab: \`${LIST_VMS}\``,
        en: `The cluster has three VMs: erp, mail and web. On PMX2, list their nodes and status: \`${LIST_VMS}\``,
      },
      say: {
        de: 'PMX2 braucht dafür PMX1 nicht: Die Zuordnung der Gäste steht in `/etc/pve`, und davon hat jeder Node eine Kopie.',
        en: 'PMX2 does not need PMX1 for this. Guest ownership is stored in `/etc/pve`, and every node has a copy.',
      },
      commands: [{ on: 'PMX2', line: LIST_VMS }],
      checks: [],
      questions: [
        {
          id: 'hit',
          question: {
            de: 'Welche VMs sind mit PMX1 ausgefallen?',
            en: 'Which VMs have gone down with PMX1?',
          },
          key: (world) => ({
            type: 'multiple',
            options: Object.entries(GUESTS).map(([vmid, name]) => {
              const node = guestNode(world, 'PMX2', vmid) ?? '';
              return option({ de: `${vmid} (${name})`, en: `${vmid} (${name})` }, !isUp(world, node), {
                de: `VM ${vmid} gehört zu ${node}.`,
                en: `VM ${vmid} belongs to ${node}.`,
              });
            }),
          }),
        },
        {
          id: 'write',
          question: {
            de: 'Geben Sie VM 101 eine Beschreibung: `qm set 101 --description test`. Nimmt PMX2 sie an?',
            en: 'Give VM 101 a description: `qm set 101 --description test`. Does PMX2 accept it?',
          },
          key: (world) => {
            const why = {
              de: 'Prüfen Sie, ob der Befehl einen Fehler meldet. Um in `/etc/pve` zu schreiben, braucht PMX2 Quorum.',
              en: 'Check whether the command reports an error. To write to `/etc/pve`, PMX2 needs quorum.',
            };
            const isAccepted = isQuorate(world, 'PMX2');
            return {
              type: 'single',
              options: [
                option({ de: 'Ja', en: 'Yes' }, isAccepted, why),
                option({ de: 'Nein', en: 'No' }, !isAccepted, why),
              ],
            };
          },
        },
      ],
      hints: [
        {
          de: 'Zu jeder VM gehören drei Zeilen. Achten Sie auf `node`: Den Status der VMs auf PMX1 kann PMX2 nicht abfragen.',
          en: 'Each VM has three lines. Look at `node`: PMX2 cannot query the status of the VMs on PMX1.',
        },
        same(`\`${LIST_VMS}\``),
      ],
    },
    {
      ...STEP,
      id: 'back',
      title: { de: 'VM 100 wieder starten', en: 'Restart VM 100' },
      caption: {
        de: 'Schalten Sie PMX1 ein. Starten Sie nach dem Booten dort VM 100 (erp) mit `qm start`. Per SSH geht das auch von PMX2 aus.',
        en: 'Power on PMX1. Once it has booted, start VM 100 (erp) there with `qm start`. You can do this from PMX2 over SSH.',
      },
      say: {
        de: 'Auch die Weboberfläche leitet Anfragen an den zuständigen Node weiter. In beiden Fällen muss PMX1 laufen.',
        en: 'The web interface also forwards requests to the node that owns the guest. Either way, PMX1 must be running.',
      },
      faults: [powerOn],
      commands: [{ on: 'PMX2', line: 'sleep 90; ssh PMX1 qm start 100' }],
      buttons: [{ label: { de: 'PMX1 einschalten', en: 'Power on PMX1' }, fault: powerOn }],
      checks: [
        {
          id: 'both',
          isMet: (world) => memberCount(world, 'PMX2') === 2,
          ...goal({ de: 'PMX1 ist wieder im Cluster', en: 'PMX1 has rejoined the cluster' }),
        },
        {
          id: 'runs',
          isMet: (world) => runsOn(world, 'PMX1', '100'),
          ...goal({ de: 'VM 100 läuft auf PMX1', en: 'VM 100 is running on PMX1' }),
        },
      ],
      hints: [
        {
          de: 'VM 100 startet nicht von selbst: Niemand hat `onboot` gesetzt.',
          en: 'VM 100 does not start by itself: nobody has set `onboot`.',
        },
        {
          de: '`ssh PMX1 qm start 100`, sobald PMX1 oben ist.',
          en: '`ssh PMX1 qm start 100`, as soon as PMX1 is up.',
        },
      ],
    },
  ],
  onHardware: {
    de: 'Dasselbe sehen Sie unter `https://pmx2:8006`. Legen Sie sich heute Lesezeichen für alle Nodes an.',
    en: 'You see the same at `https://pmx2:8006`. Bookmark all of your nodes today.',
  },
};
