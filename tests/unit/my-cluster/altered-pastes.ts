/** Sound and risky pastes, the ways in which people and programs alter them, and what counts as a better report. */
import * as fc from 'fast-check';
import type { Outcome } from '#my-cluster/report/types.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { foundText } from '#my-cluster/sentences/verdict-text.ts';
import { reportOf, soundText } from './fields/sound-clusters.ts';
import { importOrThrow } from './support.ts';

export const NO_REPLICA = soundText(
  'pair',
  ['replication.cfg', /local: 100-0\n(?:\t.*\n)+/, ''],
  ['pvesr status', /100-0.*\n/, ''],
);

const withSetting = (guest: string, setting: string) =>
  ['grep', new RegExp(`(\\S+${guest}\\.conf:)onboot: 1\n`), `$&$1${setting}\n`] as const;

export const PASTES: Readonly<Record<string, string>> = {
  pair: soundText('pair'),
  ceph: soundText('ceph'),
  nfs: soundText('nfs'),
  san: soundText('san'),
  noReplica: NO_REPLICA,
  staleReplicas: soundText(
    'pair',
    ['pve1 pvesr status', /17_09:30:02(.*)0 OK/, '12_09:30:02$19 no space left on device'],
    ['replication.cfg', /(local: 101-0\n\ttarget pve1\n)/, '$1\tdisable\n'],
    ['replication.cfg', /(local: 200-0\n\ttarget pve2\n\tschedule )\*\/15/, '$1mon..fri 22:00'],
  ),
  pinnedGuests: soundText(
    'pair',
    ['groups.cfg', 'restricted 0', 'restricted 1'],
    ['grep', /vm-101-disk-0/, '$&,replicate=0'],
    withSetting('200', 'mp0: /srv/wiki,mp=/srv'),
  ),
  localResources: soundText(
    'ceph',
    withSetting('100', 'hostpci0: 0000:01:00.0'),
    withSetting('101', 'scsi1: local-zfs:vm-101-disk-1,size=8G'),
    withSetting('200', 'lock: create'),
  ),
  localTpm: soundText('ceph', withSetting('100', 'tpmstate0: local-zfs:vm-100-disk-1,size=4M,version=v2.0')),
  twoCopies: soundText('ceph', ['pool ls detail', /size 3 min_size 2/g, 'size 2 min_size 2']),
  osdDown: soundText(
    'ceph',
    ['ceph status', 'HEALTH_OK', 'HEALTH_WARN\n            1 osds down'],
    ['ceph status', '6 up', '5 up'],
    ['osd tree', /(osd\.3 +) {2}up/, '$1down'],
  ),
  faultedDisk: soundText('nfs', ['pve1 zpool', /(rpool_B.*)ONLINE/, '$1FAULTED']),
  resilver: soundText(
    'pair',
    ['pve1 zpool status', /tank_B.*/, '$&  (resilvering)'],
    ['pve2 zpool list', /(tank .*)25%/, '$196%'],
  ),
  lostLinks: soundText(
    'pair',
    ['cfgtool', /\tconnected/, '\tdisconnected'],
    ['pvecm status', /A,V,NMW/g, 'A,NV,NMW'],
    ['pvecm status', /Total votes: {6}3/, 'Total votes:      2'],
    ['pvecm status', /1( +Qdevice)/, '0$1 (votes 1)'],
  ),
  oneSided: soundText(
    'nfs',
    ['storage.cfg', /server 10.2.0.50\n/, '$&\tnodes pve1,pve2\n'],
    ['ha-manager status', /lrm pve3 \(\w+/, 'lrm pve3 (maintenance mode'],
    ['jobs.cfg', 'enabled 1', 'enabled 0'],
    ['pve2 cat /etc/network', 'bridge-vids 2-4094', 'bridge-vids 2-10'],
  ),
};

export const REMARKS = [
  '(the old one)',
  '(das ist die Datenbank)',
  'check this',
  'bitte prüfen',
  'Note: bought in May',
  'todo: ersetzen',
  'Ist das so richtig?',
  'nodes are new\nand Fast',
  'qm list agrees',
  'see ticket 4711',
  '2 of them are new',
  'ok',
  '???',
  '<-- this one',
  '← hier',
  '# seit Mai',
  '// temporary',
  '- wird getauscht',
  '[sic]',
  '"wichtig"',
  '(Anm.: 100 ist die DB, size=50G)',
  '!!!',
] as const;

function withRemark(text: string, place: number, remark: string, before: string): string {
  const lines = text.trimEnd().split('\n');
  const at = place % lines.length;
  return `${lines.with(at, `${lines[at]}${before}${remark}`).join('\n')}\n`;
}

const expandTabs = (line: string): string =>
  line.replace(/([^\t]*)\t/gy, (_, text: string) => text + ' '.repeat(8 - (text.length % 8)));

const cut = (line: string, width: number): string[] => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? [''];

function wrapWords(line: string, width: number, dividesWords: boolean): string[] {
  const rows = [''];
  for (const [, gap = '', word = ''] of expandTabs(line).matchAll(/(\s*)(\S+)/g)) {
    const last = rows.pop() ?? '';
    const longer = last + gap + word;
    if (dividesWords && word.length > width) rows.push(...cut(longer, width).map((row) => row.trimEnd()));
    else rows.push(...(longer.length <= width || last === '' ? [longer] : [last, word]));
  }
  return rows;
}

/** Like `fold -s`: breaks after the last space that fits, and keeps every character. */
function fold(line: string, width: number): string[] {
  let end = 1;
  while (end < line.length && expandTabs(line.slice(0, end + 1)).length <= width) end++;
  if (end >= line.length) return [line];
  const at = line.slice(0, end).search(/\s\S*$/) + 1 || end;
  return [line.slice(0, at), ...fold(line.slice(at), width)];
}

/** Like Python's `textwrap`: also breaks after a hyphen inside a word. */
function wrapAtHyphens(line: string, width: number): string[] {
  const rows = [''];
  for (const [, gap = '', word = ''] of expandTabs(line).matchAll(/(\s*)(\S*?[a-z]-(?=[a-z])|\S+)/g)) {
    const last = rows.pop() ?? '';
    const longer = last + gap + word;
    if (word.length > width) rows.push(...cut(longer, width).map((row) => row.trimEnd()));
    else rows.push(...(longer.length <= width || last === '' ? [longer] : [last, word]));
  }
  return rows;
}

const WRAPS = {
  fold,
  hyphens: wrapAtHyphens,
  cut,
  terminal: (line: string, width: number) => cut(expandTabs(line), width),
  trimmed: (line: string, width: number) => cut(expandTabs(line), width).map((row) => row.trimEnd()),
  mail: (line: string, width: number) => wrapWords(line, width, false),
  editor: (line: string, width: number) => wrapWords(line, width, true),
};
type WrapName = keyof typeof WRAPS;

export function wrapped(text: string, how: WrapName, width: number): string {
  return text.replace(/.+/g, (line) => WRAPS[how](line, width).join('\n'));
}

/** Everything that was read from a text, without line numbers. */
export function factsIn(text: string): unknown {
  const { inventory } = importOrThrow(text);
  return JSON.parse(JSON.stringify(inventory, (key, value) => (key === 'line' ? undefined : value)));
}

type Report = ReturnType<typeof reportOf>;

/** A replica's age may be measured by the clock in another output. */
const CLOCK_SLACK_S = 60;

/** How badly a failure hits a guest, and how much data it loses. */
function harmOf(outcome: Outcome | undefined): [number, number] {
  if (!outcome) return [0, 0];
  if (outcome.kind === 'unknown') return [3, Infinity];
  if (outcome.kind === 'down') return [3, outcome.isOnlyCopy ? Infinity : 0];
  return outcome.kind === 'back' ? [2, outcome.lossS ?? Infinity] : [1, 0];
}

function firstLineOf({ risks, gaps }: Report): string {
  const findings = risks.map((risk) => ({ title: risk.id, risk }));
  return foundText(myClusterTexts('en'), { findings, gaps, isFinished: true });
}

/** Lists what the second report presents as better. "Cannot tell" is never better. */
function improvements(before: Report, after: Report): string[] {
  const found = after.verdict === 'ok' && before.verdict !== 'ok' ? ['the verdict'] : [];
  const line = firstLineOf(after);
  if (before.verdict === 'risks' && /^no /.test(line)) found.push(`the first line, "${line}"`);
  // A risk may be lost only if the first line says that text was not read.
  const admitsLoss = /^cannot tell, because|there may be more, because/.test(line);
  for (const { id, severity } of before.risks) {
    const remains = after.risks.some(
      (risk) => risk.id === id && (risk.severity === severity || risk.severity === 'critical'),
    );
    if (severity !== 'note' && !remains && !admitsLoss) found.push(id);
  }
  for (const { failure, guests } of before.rows) {
    const row = after.rows.find((each) => each.failure.id === failure.id);
    for (const { id, outcome } of row ? guests : []) {
      const now = row?.guests.find((guest) => guest.id === id)?.outcome;
      if (outcome.kind === 'unknown' || (!now && row?.unseen.length)) continue;
      const [[harm, loss], [newHarm, newLoss]] = [harmOf(outcome), harmOf(now)];
      if (
        newHarm < harm ||
        (newLoss < loss - CLOCK_SLACK_S && (now?.kind !== 'down' || outcome.kind === 'down'))
      )
        found.push(`${failure.id}, guest ${id}: ${JSON.stringify([outcome, now])}`);
    }
  }
  return found;
}

const anyPaste = fc.constantFrom(...Object.keys(PASTES));

/** A paste with a remark below any line, or at its end. */
export const remarked = fc
  .tuple(anyPaste, fc.nat(), fc.constantFrom(...REMARKS), fc.constantFrom('\n', '\n\n', '\n\t', ' ', '  '))
  .map(([name, ...remark]) => ({
    name,
    change: remark,
    alter: (text: string) => withRemark(text, ...remark),
  }));

export const rewrapped = fc
  .tuple(anyPaste, fc.constantFrom(...(Object.keys(WRAPS) as WrapName[])), fc.integer({ min: 20, max: 200 }))
  .map(([name, ...wrap]) => ({ name, change: wrap, alter: (text: string) => wrapped(text, ...wrap) }));

const reports = new Map<string, Report>();

/** Asserts that no alteration makes a report better. A failing case shows the paste's name and the change. */
export function assertNeverBetter(
  alterations: fc.Arbitrary<{ name: string; alter: (text: string) => string }>,
  numRuns: number,
): Promise<void> {
  const property = fc.property(alterations, ({ name, alter }) => {
    const text = PASTES[name] ?? '';
    const before = reports.get(name) ?? reportOf(text);
    reports.set(name, before);
    const found = improvements(before, reportOf(alter(text)));
    if (found.length > 0) throw new Error(`Better than before: ${found.join('; ')}`);
  });
  return fc.assert(property, { numRuns, plugins: [fc.unbiased()], endOnFailure: true });
}
