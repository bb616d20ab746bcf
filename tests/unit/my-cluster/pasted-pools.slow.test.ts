/** Pastes what real ZFS printed into the pool tool, and compares the tool's size and usage with the exact figures. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { reportedBytes } from '#course/models/expand-pool/capacity.ts';
import { replayGame } from '#course/models/expand-pool/game.ts';
import { expansionOptionsOf } from '#course/models/expand-pool/options.ts';
import { startOf } from '#course/models/expand-pool/own-pool.ts';
import { parseSize } from '#my-cluster/parse/context.ts';
import { readPools } from '#my-cluster/pasted-pools.ts';

const FOLDER = 'tests/recordings/zfs';
const KINDS = {
  status: /^zpool status (\w+)$/,
  verbose: /^zpool list -v (\w+)$/,
  plain: /^zpool list (\w+)$/,
  datasets: /^zfs list (?:-r )?(\w+)$/,
  exact: /^zfs list -Hp -o name,used,avail,refer\S* (\w+)$/,
};
/** Any other command may change the pool, and so ends a moment. */
const READS = /^(?:zpool (?:status|list|get|iostat|history)|zfs (?:list|get)|lsblk|df|ls)\b/;

/** The outputs for one pool between two changes, for each time that a recording has `zpool list -v` and `zfs list`. */
const MOMENTS = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.json'))
  .flatMap((file) => {
    const moments = new Map();
    let [changes, cause] = [0, ''];
    for (const { cmd, stdout, exit } of JSON.parse(readFileSync(`${FOLDER}/${file}`, 'utf8')).steps ?? []) {
      if (!READS.test(cmd)) [changes, cause] = [changes + 1, cmd];
      for (const [kind, pattern] of Object.entries(KINDS)) {
        const pool = exit === 0 && pattern.exec(cmd)?.[1];
        const name = `${file}, ${pool} after ${changes} changes`;
        if (pool)
          moments.set(name, {
            ...moments.get(name),
            name,
            file,
            cause,
            [kind]: `root@pve1:~# ${cmd}\n${stdout}`,
          });
      }
    }
    return [...moments.values()].filter(({ verbose, datasets }) => verbose && datasets);
  });

const read = (...outputs) => readPools(outputs.filter(Boolean).join(''))[0];
const HEALTHY = MOMENTS.filter(({ status, verbose }) => !read(status, verbose).problem);

/** USED, and USED plus AVAIL. They are exact if the recording has `-p`. */
function printedBy({ exact, datasets }) {
  const cells = exact ? exact.split('\n')[1].split('\t') : datasets.split('\n')[2].split(/ +/);
  const [used, available] = cells.slice(1, 3).map(parseSize);
  return { used, size: used + available };
}

function shownFor({ setup }) {
  const { pool, usedBytes } = startOf(setup);
  return { used: usedBytes, size: reportedBytes(pool.vdevs) };
}

const errorOf = (bytes: number, real: number): number => Math.abs(bytes / real - 1);

it('refuses only pools that are not healthy, are busy or have a dedup vdev', () => {
  const problems = MOMENTS.map(({ status, verbose }) => read(status, verbose).problem).filter(Boolean);
  expect(problems.filter((problem) => !['unhealthy', 'busy', 'dedup'].includes(problem))).toEqual([]);
  expect(HEALTHY.length).toBeGreaterThan(150);
});

/** ZFS prints three digits, of which the last may be off by a half. */
const ROUNDING = 0.005;

it('shows the size and the usage that zfs list printed', () => {
  for (const moment of HEALTHY) {
    const [shown, real] = [shownFor(read(moment.status, moment.verbose, moment.datasets)), printedBy(moment)];
    expect.soft(errorOf(shown.size, real.size), moment.name).toBeLessThan(ROUNDING);
    expect.soft(Math.abs(shown.used - real.used) / real.size, moment.name).toBeLessThan(ROUNDING);
  }
});

const sizeIn = (list: string): string => list.split('\n')[2].split(/ +/)[1];

it.each([
  ['zpool list -v', ({ verbose }) => verbose],
  // One recording has a list from the second before its pool grew.
  [
    'zpool list',
    ({ status, plain, verbose }) => status && plain && sizeIn(plain) === sizeIn(verbose) && plain,
  ],
])('derives them from %s alone, unless it says what it assumed', (_, listOf) => {
  let derived = 0;
  for (const moment of HEALTHY.filter(listOf)) {
    const reading = read(moment.status, listOf(moment));
    if (reading.setup.rack.includes(0)) continue;
    const { facts, vdevs } = reading.setup;
    const [shown, real] = [shownFor(reading), printedBy(moment)];
    expect(facts.usage).toBe('derived');
    if (errorOf(shown.size, real.size) < ROUNDING) {
      derived++;
      // ALLOC is a minimum of USED.
      expect.soft((shown.used - real.used) / real.size, moment.name).toBeLessThan(ROUNDING);
    } else {
      // Only the status shows that a RAIDZ was expanded, and only `zfs list` from which width.
      expect.soft([facts.widths, facts.health], moment.name).toContain('assumed');
      expect.soft(vdevs[0].layout.type, moment.name).toBe('raidz');
    }
  }
  expect(derived).toBeGreaterThan(50);
});

it('offers the space that zpool online -e then gave, and all that ZFS reported as EXPANDSZ', () => {
  let claimed = 0;
  for (const [at, moment] of HEALTHY.entries()) {
    const { setup } = read(moment.status, moment.verbose);
    const [option] = expansionOptionsOf({ level: 'free', version: '2.4', setup, moves: [] });
    const expandBytes = parseSize(moment.verbose.split('\n')[2].split(/ +/)[5]);
    if (expandBytes) expect.soft(option?.kind, moment.name).toBe('claim');
    const next = HEALTHY[at + 1];
    // `zpool list` does not show that a partition has grown.
    if (
      next?.file !== moment.file ||
      !next.cause.startsWith('zpool online -e') ||
      moment.file.startsWith('grow-partition')
    )
      continue;
    const hasGrown = sizeIn(next.verbose) !== sizeIn(moment.verbose);
    expect.soft(option?.kind === 'claim', moment.name).toBe(hasGrown);
    if (!hasGrown) continue;
    claimed++;
    const bytes = reportedBytes(replayGame(option.next).pool.vdevs);
    expect.soft(errorOf(bytes, printedBy(next).size), moment.name).toBeLessThan(ROUNDING);
  }
  expect(claimed).toBeGreaterThanOrEqual(2);
});
