/** Reduces the output of `ceph` to facts that do not depend on the Ceph version, placement or recovery speed. */

export const CEPH_VERSION = '16.2.15';

/**
 * Comparison tolerances: seconds for times, and percentage points for shares of objects and of placement groups
 * (PGs), which CRUSH distributes pseudo-randomly.
 */
export const CEPH_TOLERANCES = { seconds: 4, objectPoints: 5, groupPoints: 15 } as const;

/**
 * One comparable statement from the output. Two facts match if their texts are equal and their values differ by no
 * more than the tolerance.
 */
export interface Fact {
  readonly text: string;
  readonly value?: number;
  readonly tolerance?: number;
}

const textFact = (text: string): Fact => ({ text });

/** Strips `wait` and `laggy` from a PG state, because they concern read leases and last only seconds. */
const stateOf = (state: string) => state.replace(/\+(?:wait|laggy)\b/g, '');

function withoutAmounts(line: string): string {
  return line
    .replace(/ \((?:since|age) \w+\)|; epoch: e\d+| addr \S+/g, '')
    .replace(/\d+\/\d+ (objects \w+) \(\S+%\)/, '$1')
    .replace(/\d+ (remapped )?pgs?\b/gi, '$1pgs')
    .replace(/blocked for \d+ sec/, 'blocked')
    .trim();
}

function placementGroupFacts(lines: readonly string[]): Fact[] {
  const counts = new Map<string, number>();
  for (const line of lines) {
    const [, count, state] = /^(\d+) +(\S+)$/.exec(line) ?? [];
    if (state) counts.set(stateOf(state), (counts.get(stateOf(state)) ?? 0) + Number(count));
  }
  const byCount = [...counts].sort((a, b) => b[1] - a[1]);
  const all = byCount.reduce((sum, [, count]) => sum + count, 0);
  const waiting = byCount.find(([state]) => /_wait/.test(state));
  const objects = lines.flatMap((line): Fact[] => {
    const [, text, percent] = /^\S+ (objects \w+) \((\S+)%\)$/.exec(line) ?? [];
    if (!text) return [];
    return [
      waiting
        ? { text }
        : { text: `${text}, %`, value: Number(percent), tolerance: CEPH_TOLERANCES.objectPoints },
    ];
  });
  // Do not compare shares during a recovery, because they depend on its speed.
  if (waiting) return [...objects, textFact(`most waiting pgs: ${waiting[0]}`)];
  // One recorded PG has no objects, and so is never degraded.
  const states = byCount.filter(
    ([state, count]) => count > 1 || !counts.has(state.replace('undersized', 'undersized+degraded')),
  );
  const shares = states.map(([state, count]) => ({
    text: `pgs ${state}, %`,
    value: (100 * count) / all,
    tolerance: CEPH_TOLERANCES.groupPoints,
  }));
  return [...objects, ...shares];
}

function statusFacts(output: string): Fact[] {
  const part = (pattern: RegExp) => (pattern.exec(output)?.[1] ?? '').split('\n').map((line) => line.trim());
  const lines = [
    ...part(/health: (.*?)\n ?\n/s),
    ...part(/(mon: .*)/),
    ...part(/(osd: .*(?:\n +flags .*)?)/),
  ];
  return [
    ...lines.map(withoutAmounts).map(textFact),
    ...placementGroupFacts(part(/ pgs: +(.*?)(?:\n ?\n|$)/s)),
  ];
}

/** Extracts the facts from `ceph health`. For lines about single PGs, only the wording is compared. */
function healthFacts(output: string): Fact[] {
  const wording = (line: string) =>
    /^ +pg /.test(line) ? `pg ${/is stuck \w+/.exec(line)?.[0] ?? 'is in a state'}` : line;
  const lines = output.split(/\n|; /).map(wording).map(withoutAmounts);
  return lines.filter((line, at) => line !== lines[at - 1]).map(textFact);
}

function treeFacts(output: string): Fact[] {
  return [...output.matchAll(/host \w+|osd\.\d+ +\w+ +\S+/g)].map(([row]) =>
    textFact(row.replace(/ +/g, ' ')),
  );
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];

/** Extracts each OSD's data and PG count from `ceph osd df`, as percentages of the fullest OSD. */
function osdUsageFacts(output: string): Fact[] {
  const rows = output.split('\n').filter((line) => /(?:up|down)$/.test(line));
  const osds = rows.map((row) => {
    const cells = row.trim().split(/ {2,}/);
    const [amount, unit = ''] = cells[5]?.split(' ') ?? [];
    const data = Number(amount) * 1024 ** UNITS.indexOf(unit);
    return { name: `osd.${cells[0]} ${cells.at(-1)}`, data, pgs: Number(cells.at(-2)) };
  });
  return (['data', 'pgs'] as const).flatMap((key) =>
    osds.map((osd) => ({
      text: `${osd.name}, ${key} in % of the fullest`,
      value: (100 * osd[key]) / Math.max(...osds.map((other) => other[key])),
      tolerance: CEPH_TOLERANCES.groupPoints,
    })),
  );
}

/**
 * Extracts the facts from `ceph osd ok-to-stop`, `safe-to-destroy` or `stat`. Masks PG lists and counts, because they
 * depend on placement.
 */
function safetyFacts(output: string): Fact[] {
  const text = output.replace(/\["[^\]]*\]/g, '[…]').replace(/(?<=_pgs":)[1-9]\d*/g, 'some');
  return text.split('\n').map(withoutAmounts).map(textFact);
}

const PARSERS: readonly (readonly [RegExp, (output: string) => Fact[]])[] = [
  [/^ceph -s$/, statusFacts],
  [/^ceph health/, healthFacts],
  [/^ceph osd tree$/, treeFacts],
  [/^ceph osd df$/, osdUsageFacts],
  [/^ceph osd (?:ok-to-stop|safe-to-destroy|stat)\b/, safetyFacts],
];

/**
 * Extracts the facts from a command's output. If the command has no entry in `PARSERS`, each line is compared
 * verbatim.
 */
export function factsOf(command: string, output: string): readonly Fact[] {
  const read = PARSERS.find(([pattern]) => pattern.test(command))?.[1];
  const text = output.trimEnd();
  return read && !text.startsWith('(no answer') ? read(text) : text.split('\n').map(textFact);
}
