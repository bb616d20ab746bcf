/** L9.1: three claims, each settled by a manual page of the node itself. */
import { isQuorate, memberCount } from '../../src/course/exercise/facts/cluster.ts';
import { canWidenRaidz } from '../../src/course/exercise/facts/pools.ts';
import type { Lab } from '../../src/course/lab/lab.ts';
import { ACTIVE_ROUND_MS } from '../../src/simulator/ha/live/rounds.ts';
import { found, goal, STEP } from '../lab-steps.ts';

const NODES = ['PMX1', 'PMX2'] as const;
const SWITCHES = ['corosync0', 'corosync1'] as const;

export const lab: Lab = {
  id: 'L9.1',
  title: { de: 'Behauptungen mit Manpages prüfen', en: 'Check claims against the man pages' },
  goal: {
    de: 'Sie prüfen drei Aussagen aus Foren und Blogs anhand der Manpages auf Ihrem Node.',
    en: 'Check three statements from forums and blogs against the man pages on your node.',
  },
  scenario: 'pair-qdevice',
  before: [
    found(
      'PMX1',
      { de: 'Pool r1 als RAIDZ1 aus drei Dateien.', en: 'Pool r1, a RAIDZ1 of three files.' },
      'truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3',
      'zpool create -o ashift=12 r1 raidz1 /root/f0 /root/f1 /root/f2',
    ),
  ],
  steps: [
    {
      ...STEP,
      id: 'attach',
      title: { de: '„attach ist nur für Mirrors“', en: '“attach is for mirrors only”' },
      caption: {
        de: 'Auf PMX1 ist der Pool r1 ein RAIDZ1. Ein Blog behauptet, `zpool attach` könne nur Mirrors vergrößern. Lesen Sie `man zpool-attach`, und vergleichen Sie mit `zfs version`.',
        en: 'On PMX1, the pool r1 is a RAIDZ1. A blog claims that `zpool attach` can only enlarge mirrors. Read `man zpool-attach`, and compare with `zfs version`.',
      },
      say: {
        de: 'Der Blog war richtig, als er geschrieben wurde. Welche Version läuft, weiß nur der Node.',
        en: 'The blog was right when it was written. Only the node knows which version is running.',
      },
      commands: [
        { on: 'PMX1', line: 'man -P cat zpool-attach' },
        { on: 'PMX1', line: 'zfs version; zpool get feature@raidz_expansion r1' },
      ],
      checks: [],
      questions: [
        {
          id: 'widen',
          question: {
            de: 'Was geschieht auf diesem Node bei `zpool attach r1 raidz1-0 /root/f3`?',
            en: 'What does `zpool attach r1 raidz1-0 /root/f3` do on this node?',
          },
          key: (world) => {
            const isWider = canWidenRaidz(world, 'PMX1', 'r1');
            const right = { right: true } as const;
            return {
              type: 'single',
              options: [
                {
                  de: 'Das RAIDZ bekommt eine vierte Disk.',
                  en: 'The RAIDZ gets a fourth disk.',
                  why: {
                    de: 'Das steht in der Seite: ab OpenZFS 2.3.',
                    en: 'The page says so: from OpenZFS 2.3 on.',
                  },
                  ...(isWider ? right : {}),
                },
                {
                  de: 'ZFS lehnt ab.',
                  en: 'ZFS refuses.',
                  why: {
                    de: 'Bis OpenZFS 2.2 war es so. Sehen Sie nach, welche Version hier läuft.',
                    en: 'That was true up to OpenZFS 2.2. Check which version is installed.',
                  },
                  ...(isWider ? {} : right),
                },
                {
                  de: 'Neben dem RAIDZ steht danach eine einzelne Disk.',
                  en: 'There is a single disk beside the RAIDZ afterwards.',
                  why: { de: 'Das wäre `zpool add -f`.', en: 'That would be `zpool add -f`.' },
                },
              ],
            };
          },
        },
      ],
      hints: [
        {
          de: 'Lesen Sie in `man zpool-attach` den zweiten Absatz der Beschreibung. Mit `q` schließen Sie die Seite.',
          en: 'Read the second paragraph of the description in `man zpool-attach`. Press `q` to close the page.',
        },
      ],
    },
    {
      ...STEP,
      id: 'patience',
      title: { de: '„ha-manager reagiert nicht“', en: '“ha-manager does not react”' },
      caption: {
        de: 'Jemand startet einen Node neu, weil `ha-manager migrate` nach fünf Sekunden noch nichts bewirkt hat. Lesen Sie in `man ha-manager` nach, wie lange es dauern darf.',
        en: 'Someone reboots a node because `ha-manager migrate` has had no effect after five seconds. Read `man ha-manager` to find out how long it can take.',
      },
      say: {
        de: 'Der Befehl schreibt nur einen Auftrag auf. Ausgeführt wird er in den nächsten Runden.',
        en: 'The command only queues a request. The HA manager processes it in its next rounds.',
      },
      commands: [{ on: 'PMX1', line: 'man -P cat ha-manager' }],
      checks: [],
      questions: [
        {
          id: 'round',
          question: {
            de: 'Nach wie vielen Sekunden hat der Master einen Auftrag spätestens gelesen?',
            en: 'What is the longest the master takes to pick up a request?',
          },
          key: () => ({
            type: 'numeric',
            answer: { value: ACTIVE_ROUND_MS / 1000, unit: 's', tolerance: 0 },
            why: {
              de: 'So lang ist eine seiner Runden. Danach braucht noch der Node des Gasts eine.',
              en: 'That is how long one of its rounds is. After that the guest’s node needs one as well.',
            },
            errors: [
              {
                value: 0,
                why: {
                  de: 'Der Befehl kehrt sofort zurück. Gelesen ist er da noch nicht.',
                  en: 'The command returns at once. It has not been read by then.',
                },
              },
            ],
          }),
        },
      ],
      hints: [
        {
          de: 'Öffnen Sie `man ha-manager` und suchen Sie mit `/round`.',
          en: 'Open `man ha-manager` and search with `/round`.',
        },
      ],
    },
    {
      ...STEP,
      id: 'tie',
      conceal: true,
      title: { de: '„Bei Gleichstand würfelt das QDevice“', en: '“In a tie the QDevice rolls dice”' },
      caption: {
        de: 'Lesen Sie in `man corosync-qdevice`, wer die Stimme bekommt, wenn beide Nodes nur noch das QDevice erreichen. Schalten Sie dann beide Corosync-Switches aus und prüfen Sie `pvecm status`.',
        en: 'Read in `man corosync-qdevice` which node gets the vote when both can reach only the QDevice. Then power off both Corosync switches and check `pvecm status`.',
      },
      say: {
        de: 'Sie können es wiederholen, so oft Sie wollen: Es ist jedes Mal derselbe Node.',
        en: 'You can repeat it as often as you like: it is the same node every time.',
      },
      faults: SWITCHES.map((name) => ({ kind: 'switch-off', switch: name })),
      commands: [{ on: 'PMX1', line: 'man -P cat corosync-qdevice' }],
      buttons: SWITCHES.map((name, at) => ({
        label: { de: `Switch ${at + 1} ausschalten`, en: `Power off switch ${at + 1}` },
        fault: { kind: 'switch-off', switch: name },
      })),
      checks: [
        {
          id: 'apart',
          isMet: (world) =>
            NODES.every((host) => memberCount(world, host) === 1) &&
            NODES.filter((host) => isQuorate(world, host)).length === 1,
          ...goal({
            de: 'Die Nodes sind getrennt und das QDevice hat entschieden',
            en: 'The nodes are separated and the QDevice has voted',
          }),
        },
      ],
      questions: [
        {
          id: 'winner',
          question: { de: 'Welcher Node hat noch Quorum?', en: 'Which node still has quorum?' },
          key: (world) => ({
            type: 'single',
            options: NODES.map((host) => ({
              de: host,
              en: host,
              why: {
                de: 'Bei gleich großen Hälften entscheidet die niedrigste Node-ID.',
                en: 'When both partitions are the same size, the lowest node ID wins.',
              },
              ...(isQuorate(world, host) ? { right: true } : {}),
            })),
          }),
        },
      ],
      hints: [
        {
          de: 'Der Cluster verwendet den Algorithmus `ffsplit`.',
          en: 'This cluster uses the `ffsplit` algorithm.',
        },
        {
          de: 'Suchen Sie in `man corosync-qdevice` mit `/ffsplit`. Vergleichen Sie auf beiden Nodes die Zeile „Quorate“ von `pvecm status`.',
          en: 'Search `man corosync-qdevice` with `/ffsplit`. Compare the “Quorate” line of `pvecm status` on both nodes.',
        },
      ],
    },
  ],
  onHardware: {
    de: 'Die Seiten hier sind kürzer und in eigenen Worten. Auf Ihrem Node stehen die des installierten Pakets; `man -k WORT` findet sie, wenn Sie den Namen nicht kennen.',
    en: 'The simulator’s man pages are abridged and reworded. A real node has the originals; `man -k WORD` finds them by keyword.',
  },
};
