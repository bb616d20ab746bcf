/**
 * Generates, at build time, the quiz questions in which the learner taps a line of a status command's output.
 * A recipe names the command and the states of the cluster's parts. The simulator causes those states, and its output
 * becomes the question. Each question has a twin: a follow-up with another answer.
 */
import { majorityOf } from '#simulator/quorum/votequorum.ts';
import { DUAL_NODE } from '../../../start/presets.ts';
import type { GuestSpec, Start } from '../../../start/start.ts';
import { begin } from '../../templates/play.ts';
import type { CaseLevel, CaseSource, Random } from '../family.ts';
import { decidingLine, differingLines, type OutputFacts, output, tappableLines } from './output.ts';

type Command = OutputFacts['command'];
/** What the learner must find, such as the `failing` job. `output.ts` words the question. */
type Ask = OutputFacts['ask'];

/** The state of each voter, guest, job or disk, in the order of the output. */
type States = readonly string[];

/** A cluster, and the script that brings its parts into their states. */
interface Situation {
  readonly start: Start;
  readonly script: readonly string[];
  /** Matches the lines of the excerpt. Its groups are the columns that are shown. */
  readonly shown: RegExp;
}

/** The ids differ in length, so that the length of a line does not tell a guest's state. */
const IDS = [100, 2000, 3000, 40000];
/** The states of a healthy job that runs less often than the others. */
const SCHEDULES: Readonly<Record<string, string>> = { quarterly: '*/15', rare: '*/30' };

function withGuests(cluster: string, specs: readonly (Partial<GuestSpec> & { id: number })[]): Start {
  const guest = { type: 'vm', name: 'app', memoryMib: 512, storage: 'vmdata', diskGib: 1 } as const;
  const guests = specs.map((spec) => ({ ...guest, ...spec }));
  return { cluster, workload: { ...DUAL_NODE.workload, guests } };
}

export function situationOf(command: Command, states: States): Situation {
  const forEachIn = (state: string, line: (at: number) => string): string[] =>
    states.flatMap((one, at) => (one === state ? line(at) : []));
  const disk = (at: number): string => `sd${'abcd'.charAt(at)}`;
  // Without a snapshot in common, every further run of a job fails.
  const breakJob = (at: number): string => `PMX2# zfs destroy tank/vm-${IDS[at]}-disk-0@%`;
  switch (command) {
    case 'pvecm': {
      const hasDevice = states.some((state) => state.startsWith('qdevice'));
      return {
        start: {
          cluster: hasDevice ? 'pair-qdevice' : states.length === 2 ? 'pair' : `${states.length}-nodes`,
        },
        script: [
          ...forEachIn('qdevice-off', () => '@ fault power-off zeuge'),
          ...forEachIn('off', (at) => `@ fault power-off PMX${hasDevice ? at : at + 1}`),
          '@ advance 90s',
        ],
        shown: /^((?:Quorum|Expected|Total|Flags).*:.*)/,
      };
    }
    case 'ha-manager':
      return {
        // PMX1 has no guest and becomes the HA master. If the master failed too, `fence` would hardly ever be visible.
        start: {
          ...withGuests(
            '5-nodes',
            IDS.map((id, at) => ({ id, host: `PMX${at + 2}`, ha: true })),
          ),
          setup: ['stop', 'start'].flatMap((verb) => [
            ...IDS.map((_, at) => `PMX${at + 2}# systemctl ${verb} pve-ha-crm`),
            '@ advance 30s',
          ]),
        },
        script: [
          ...forEachIn('stopped', (at) => `PMX1# ha-manager set vm:${IDS[at]} --state stopped`),
          ...forEachIn(
            'recovery',
            (at) =>
              `PMX1# ha-manager rules add node-affinity home --resources vm:${IDS[at]} --nodes PMX${at + 2} --strict 1`,
          ),
          '@ advance 30s',
          ...forEachIn('recovery', (at) => `@ fault power-off PMX${at + 2}`),
          '@ advance 3m',
          ...forEachIn('fence', (at) => `@ fault power-off PMX${at + 2}`),
          '@ advance 90s',
        ],
        shown: /^(service .*)/,
      };
    case 'pvesr':
      return {
        start: withGuests(
          'pair',
          IDS.map((id) => ({ id, replication: { schedule: '*/5' } })),
        ),
        script: [
          ...states.map(
            (state, at) => `PMX1# pvesr update ${IDS[at]}-0 --schedule '${SCHEDULES[state] ?? '*/5'}'`,
          ),
          '@ advance 11m',
          ...forEachIn('failing', breakJob),
          '@ advance 5m',
          ...forEachIn('failedOnce', breakJob),
          '@ advance 5m',
        ],
        // The columns JobID, LastSync and FailCount.
        shown: /^(?=JobID|\d+-0)(.{8}).{36}(.{19}).{32}(.{11})/,
      };
    case 'zpool':
      return {
        start: {
          cluster: 'pair',
          setup: [
            'PMX1# zpool create tank mirror sda sdb mirror sdc sdd',
            'PMX1# dd if=/dev/urandom of=/tank/data bs=1M count=64',
            'PMX1# zpool sync tank',
          ],
        },
        // A `silent` disk returns wrong data (CKSUM), and a `reported` one read errors (READ).
        script: [
          ...forEachIn('silent', (at) => `@ fault corrupt-disk PMX1 ${disk(at)} 20 400`),
          ...forEachIn('reported', (at) => `@ fault disk-errors PMX1 ${disk(at)} 2 0`),
          'PMX1# zpool scrub -w tank',
          ...forEachIn('removed', (at) => `@ fault pull-disk PMX1 ${disk(at)}`),
          ...forEachIn('offline', (at) => `PMX1# zpool offline tank ${disk(at)}`),
          '@ advance 30s',
        ],
        shown: /^\t(NAME.*| +(?:mirror|sd).*)/,
      };
  }
}

export const excerptOf = (printed: string, { shown }: Situation): string[] =>
  printed.split('\n').flatMap((line) => shown.exec(line)?.slice(1).join('').trimEnd() ?? []);

const excerptCache = new Map<string, string[]>();

function simulatedExcerpt(command: Command, states: States): string[] {
  const key = [command, ...states].join();
  if (!excerptCache.has(key)) {
    const situation = situationOf(command, states);
    const { play } = begin(situation.start);
    play(...situation.script);
    excerptCache.set(key, excerptOf(play(`PMX1# ${command} status`), situation));
  }
  return excerptCache.get(key) ?? [];
}

/** For `pvecm`, `states` is `qdevice` or empty, because the number of votes is drawn at random. */
type Recipe = readonly [command: Command, asks: readonly [Ask, ...Ask[]], states: string];

/** By difficulty. Each recipe has a second fault or oddity, so that spotting the odd line is not enough. */
const RECIPES: Readonly<Record<CaseLevel, readonly [Recipe, ...Recipe[]]>> = {
  1: [
    ['pvecm', ['expected', 'total', 'needed'], ''],
    ['pvesr', ['failing'], 'synced synced rare failedOnce'],
    ['zpool', ['silent', 'reported'], 'online online silent reported'],
  ],
  2: [
    ['pvecm', ['verdict'], ''],
    ['ha-manager', ['fence', 'stopped'], 'started started stopped fence'],
    ['ha-manager', ['recovery', 'stopped'], 'started started stopped recovery'],
    ['pvesr', ['failing', 'oldest'], 'synced synced quarterly failing'],
    ['pvesr', ['oldest'], 'synced synced rare failedOnce'],
    ['zpool', ['silent', 'reported'], 'online offline silent reported'],
  ],
  3: [
    ['pvecm', ['expected', 'total', 'needed', 'verdict'], 'qdevice'],
    ['ha-manager', ['fence', 'recovery', 'stopped'], 'started stopped fence recovery'],
    ['pvesr', ['oldest'], 'synced rare failing failedOnce'],
    ['pvesr', ['oldest'], 'quarterly quarterly failing failedOnce'],
    ['zpool', ['alone', 'silent'], 'online online removed silent'],
    ['zpool', ['alone', 'reported'], 'online online offline reported'],
    ['zpool', ['alone'], 'online offline silent reported'],
  ],
};

/** The states of a case and of its twin, in which the quorum is lost or regained, or two parts have changed places. */
function drawStates([command, , recipe]: Recipe, { int, shuffle }: Random): readonly [States, States] {
  if (command === 'pvecm') {
    // The voters are the nodes, or a node, the QDevice and the other node.
    const votes = recipe === 'qdevice' ? 3 : int(2, 5);
    const [running, needed] = [int(1, votes), majorityOf(votes)];
    const withRunning = (count: number): States =>
      Array.from(
        { length: votes },
        (_, at) => (recipe && at === 1 ? 'qdevice-' : '') + (at < count ? 'on' : 'off'),
      );
    return [withRunning(running), withRunning(running < needed ? needed : needed - 1)];
  }
  const states = shuffle(recipe.split(' '));
  const [a, b] = [int(0, 3), int(0, 3)];
  return [states, states.with(a, states[b] ?? '').with(b, states[a] ?? '')];
}

export const outputCases: CaseSource<OutputFacts> = {
  family: output,
  draw(level, random) {
    const recipe = random.pick(RECIPES[level]);
    const [command, asks] = recipe;
    const [states, otherStates] = drawStates(recipe, random);
    const [ask, lines] = [random.pick(asks), simulatedExcerpt(command, states)];
    // Each vote count is always on the same line, so the twin must ask for another count to have another answer.
    const twin =
      command === 'pvecm' && ask !== 'verdict'
        ? { ask: ask === 'total' ? 'needed' : 'total', lines: differingLines(lines, lines) }
        : { ask, lines: differingLines(simulatedExcerpt(command, otherStates), lines) };
    return output.schema.safeParse({ command, ask, lines, twin }).data;
  },
  shape(facts) {
    const parts = tappableLines(facts.lines).map(({ kind, values }) =>
      [kind, values.count, values.time].join(),
    );
    const hasDevice = facts.lines.some((line) => line.endsWith('Qdevice'));
    return [facts.ask, decidingLine(facts)?.kind, hasDevice, ...parts.sort()].join(' ');
  },
  brokenParts: () => 0,
};
