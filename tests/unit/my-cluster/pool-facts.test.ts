import { describe, expect, it } from 'vitest';
import { reportedBytes } from '#course/models/expand-pool/capacity.ts';
import { stepsOf } from '#course/models/expand-pool/commands.ts';
import { replayGame, withSetup } from '#course/models/expand-pool/game.ts';
import { expansionOptionOf } from '#course/models/expand-pool/options.ts';
import { startOf } from '#course/models/expand-pool/own-pool.ts';
import { planScript } from '#course/models/expand-pool/plan-script.ts';
import { namingOf } from '#course/models/expand-pool/real-names.ts';
import { readPools } from '#my-cluster/pasted-pools.ts';
import { setupOfShown } from '#my-cluster/pool-text/setup.ts';
import { zfsSandboxName } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { zfsSizeText } from '#widgets/ui/text/zfs-size-text.ts';
import {
  datasetText,
  listText,
  MIRROR,
  statusText,
  TWO_MIRRORS,
  TWO_MIRRORS_LIST,
} from '../support/pool-outputs.ts';
import { openShell } from '../support/shell.ts';

const setupIn = (text: string) => readPools(text)[0].setup;
const terabytes = (bytes: number) => Number((bytes / 1e12).toFixed(2));
const listed = (setup) => zfsSizeText(reportedBytes(startOf(setup).pool.vdevs));
const RAIDZ = ['raidz2-0', ...[...'abcdef'].map((letter) => `  sd${letter}`)];
const RAIDZ_LIST = [
  'vm 21.8T 4.00T 17.8T',
  'raidz2-0 21.8T 4.00T 17.8T',
  ...RAIDZ.slice(1).map((disk) => `${disk} 3.64T`),
];

describe('space that a vdev has not claimed', () => {
  const grown = ['mirror-0 1.81T 1.00T 832G', '  sda 7.28T', '  sdb 7.28T'];
  const withoutColumn = (list: string) =>
    list.replace('CKPOINT  EXPANDSZ  ', '').replace(/^( *\S+(?: {2}\S+){3}) {2}- {2}-/gm, '$1');
  it.each([
    ['larger disks', listText(['vm 1.81T 1.00T 832G', ...grown]), [8, 8], 2],
    ['a list without the column', withoutColumn(listText(['vm 1.81T 1.00T 832G', ...grown])), [8, 8], 2],
    ['a list without a heading', listText(['vm 1.81T 1.00T 832G 5.45T']).replace(/.*\n/, ''), [8, 8], 2],
    ['the plain list', listText(['vm 1.81T 1.00T 832G 5.45T']), [8, 8], 2],
    [
      'disks that have grown themselves',
      listText([
        'vm 1.81T 1.00T 832G 5.45T',
        'mirror-0 1.81T 1.00T 832G 5.45T',
        '  sda 1.82T',
        '  sdb 1.82T',
      ]),
      [8, 8],
      2,
    ],
    [
      'a list without disk sizes',
      listText(['vm 1.81T 1.00T 832G 5.45T', 'mirror 1.81T 1.00T 832G 5.45T', '  sda -', '  sdb -']),
      [8, 8],
      2,
    ],
    ['new disks of two sizes', listText(['vm 1.81T 1.00T 832G', ...grown.with(2, '  sdb 3.64T')]), [8, 4], 2],
    [
      'only one new disk',
      listText(['vm 1.81T 1.00T 832G', ...grown.with(2, '  sdb 1.82T')]),
      [8, 2],
      undefined,
    ],
  ])('is read from %s', (_, list, disks, claimed) => {
    const setup = setupIn(statusText(MIRROR) + list);
    expect(setup.rack.map(terabytes)).toEqual(disks);
    expect(setup.facts.histories.map(({ claimedBytes }) => terabytes(claimedBytes))[0]).toBe(claimed);
    expect(listed(setup)).toBe('1.76T');
  });

  it.each([
    ['claim', 'mirror sda sdb mirror sdc sdd'],
    ['claim', 'raidz1 sda sdb sdc sdd'],
    ['widen', 'raidz1 sda sdb sdc sdd'],
    ['larger', 'raidz1 sda sdb sdc sdd'],
  ])('gives the stated size when the commands to %s %s run in the simulator', (kind, vdevs) => {
    const disks = [2e12, 4e12, 8e12].flatMap((size) => Array(4).fill(size));
    const shell = openShell(zfsSandboxName('pair', { version: '2.4', disks: [...disks, 4e12] }));
    const swaps = ['sda sde', 'sdb sdf', 'sdc sdg', 'sdd sdh'].map((pair) => `zpool replace -w vm ${pair}`);
    expect(shell.run('PMX1', [`zpool create -o ashift=12 vm ${vdevs}`, ...swaps]).text).toBe('');
    const [{ setup, names }] = readPools(shell.run('PMX1', 'zpool status vm; zpool list -v vm').text);
    const option = expansionOptionOf({ level: 'free', version: '2.4', setup, moves: [] }, kind);
    const bought = kind === 'widen' ? ['sdm'] : ['sdi', 'sdj', 'sdk', 'sdl'];
    const steps = option.plan?.answer.steps ?? option.attempts.flatMap(stepsOf);
    for (const line of planScript({ pool: 'tank', version: '2.4' }, steps)) {
      const command = namingOf({ ...names, disks: [...names.disks, ...bought] }, setup).named(
        line.replace(' &&', ''),
      );
      expect(shell.run('PMX1', command).text).toBe('');
    }
    const [used, available] = shell.run('PMX1', 'zfs list -Hp -o used,avail vm').text.split('\t').map(Number);
    expect(reportedBytes(replayGame(option.next).pool.vdevs) / (used + available)).toBeCloseTo(1, 2);
  });

  it('is found on a single disk, whose SIZE is that of the device', () => {
    const setup = setupIn(statusText(['sda']) + listText(['vm 1.81T 1.00T 832G', 'sda 7.28T 1.00T 832G']));
    expect([setup.rack.map(terabytes), listed(setup)]).toEqual([[8], '1.76T']);
  });
});

describe('an expanded RAIDZ', () => {
  const status = statusText(
    RAIDZ,
    'expand: expanded raidz2-0 copied 3T in 05:00:00, on Mon Jan  4 10:00:00 2027\n',
  );
  it.each([
    ['all outputs', status + listText(RAIDZ_LIST)],
    ['the lists', listText(RAIDZ_LIST)],
    ['the status', status],
  ])('gets its first width from zfs list and %s', (_, text) => {
    const setup = setupIn(text + datasetText('1.94T', '8.51T'));
    expect(setup.facts).toMatchObject({ widths: 'derived', histories: [{ firstWidth: 4 }] });
    expect([setup.rack.map(terabytes)[0], listed(setup)]).toEqual([4, '10.4T']);
  });

  it('is assumed to have had one disk fewer without zfs list', () => {
    expect(setupIn(status + listText(RAIDZ_LIST)).facts).toMatchObject({
      widths: 'assumed',
      histories: [{ firstWidth: 5 }],
    });
  });

  it('is not made up to explain a quota', () => {
    const setup = setupIn(statusText(RAIDZ) + listText(RAIDZ_LIST) + datasetText('1.94T', '8.51T'));
    expect([setup.facts.histories, listed(setup)]).toEqual([[], '10.4T']);
  });
});

describe('the usage', () => {
  const text = statusText(TWO_MIRRORS) + TWO_MIRRORS_LIST;
  it.each([
    ['', 'derived', 30],
    [datasetText('2.80T', '727G'), 'given', 80],
    ['root@pve:~# zfs list -Hp -o name,avail,used\nvm\t780000000000\t3080000000000\n', 'given', 80],
    ['NAME  AVAIL  USED  USEDSNAP  USEDDS\nvm  727G  2,80T  0B  96K\n', 'given', 80],
    [datasetText('2.80T', '727G').replace('vm  ', 'vm2  '), 'derived', 30],
  ])('with %j is %s', (datasets, usage, used) => {
    expect(setupIn(text + datasets)).toMatchObject({ used, facts: { usage } });
  });

  it('is not taken from another node', () => {
    const pasted = `root@a:~# zpool status; zpool list -v\n${text}root@b:~# zfs list\n${datasetText('2.80T', '727G')}`;
    expect(setupIn(pasted).facts.usage).toBe('derived');
  });

  it('is given once the reader sets it, and open again once the disks change', () => {
    const game = { level: 'free', version: '2.4', moves: [], setup: setupIn(text) };
    const set = withSetup(game, { ...game.setup, used: 40 });
    expect(set.setup.facts).toMatchObject({ usage: 'given', usedBytes: undefined });
    expect(withSetup(set, { ...set.setup, rack: Array(4).fill(8e12) }).setup.facts.usage).toBe('assumed');
  });
});

describe('the size of the whole pool', () => {
  it('gives the disks of one vdev, also if the first prompt was not copied', () => {
    const pools = readPools(
      `${statusText(RAIDZ)}root@pve:~# zpool list\n${listText(RAIDZ_LIST.slice(0, 1))}`,
    );
    expect(pools).toMatchObject([{ label: 'vm (pve)', setup: { used: 18, facts: { sizes: 'given' } } }]);
    expect(pools[0].setup.rack.map(terabytes)).toEqual(Array(6).fill(4));
  });

  it('is shared evenly by several vdevs, as an assumption', () => {
    const setup = setupIn(statusText(TWO_MIRRORS) + listText(['vm 3.62T 1.09T 2.54T']));
    expect([setup.rack.map(terabytes), setup.facts.sizes]).toEqual([[2, 2, 2, 2], 'assumed']);
  });

  it('leaves the disks open if the vdevs cannot be alike, and outweighs a wrong answer', () => {
    const [{ setup, shown }] = readPools(statusText(TWO_MIRRORS) + listText(['vm 9.08T 1.00T 8.08T']));
    expect(setup.rack).toEqual([0, 0, 0, 0]);
    expect(setupOfShown(shown, [2e12, 8e12]).facts.sizes).toBe('given');
    const wrong = setupOfShown(shown, [2e12, 2e12]);
    expect([wrong.facts.sizes, listed(wrong)]).toEqual(['assumed', expect.stringMatching(/^8\.[89]/)]);
  });
});

describe('zpool list -v alone', () => {
  it('is read, but says nothing of errors', () => {
    expect(readPools(TWO_MIRRORS_LIST)).toMatchObject([
      { names: { vdevs: ['0', '1'] }, setup: { facts: { health: 'assumed' } } },
    ]);
  });

  it.each([
    ['lacks a vdev', TWO_MIRRORS_LIST.replace(/ +mirror-1[\s\S]*/, ''), 'incomplete'],
    ['lacks a disk', listText(RAIDZ_LIST.slice(0, -1)), 'incomplete'],
    ['has no vdevs', listText(RAIDZ_LIST.slice(0, 1)), 'incomplete'],
    ['shows a checkpoint', TWO_MIRRORS_LIST.replace('2.54T  -', '2.54T  12M'), 'checkpoint'],
    [
      'shows a replacement',
      listText([...RAIDZ_LIST.slice(0, -1), '  replacing-5 -', '    sdf 3.64T', '    sdg 3.64T']),
      'unhealthy',
    ],
    ['differs from the status', statusText(RAIDZ) + listText(RAIDZ_LIST.slice(0, -1)), 'conflict'],
  ])('is refused if it %s', (_, text, problem) => expect(readPools(text)).toMatchObject([{ problem }]));
});

const NOTE = '|block size: 512B configured, 4096B native';
const noted = (count: number) =>
  statusText(TWO_MIRRORS.map((row, at) => (at % 3 && at < count ? row + NOTE : row)));

it.each([
  [noted(0), 'assumed', [12]],
  [noted(6), 'given', [9]],
  [noted(3), 'assumed', [9, 12]],
  [`${noted(0)}NAME  PROPERTY  VALUE  SOURCE\nvm  ashift  13  local\n`, 'derived', [13]],
  [`${noted(0)}vm  ashift  0  default\nother  ashift  9  local\n`, 'assumed', [12]],
  [`${noted(6)}vm  ashift  12  local\n`, 'given', [9]],
  [`${noted(0)}root@pve:~# zdb -C vm | grep ashift\n    ashift: 12\n    ashift: 9\n`, 'given', [12, 9]],
])('reads the ashift, case %#', (text, source, ashifts) => {
  const setup = setupIn(text);
  expect([setup.facts.ashift, setup.ashifts ?? [setup.ashift]]).toEqual([source, ashifts]);
});

const OLD = statusText(TWO_MIRRORS, 'status: Some supported features are not enabled on the pool.\n');

it.each([
  [noted(0), ['device_removal', 'allocation_classes'], []],
  [OLD, [], []],
  [`${noted(0)}vm  compatibility  grub2  local\n`, [], []],
  [
    `${OLD}vm  feature@device_removal  disabled  local\nvm  feature@raidz_expansion  active  local\n`,
    ['raidz_expansion'],
    ['device_removal'],
  ],
  [
    `${OLD}POOL  FEATURE\n-------\nvm\n      allocation_classes\nother\n      device_removal\n`,
    ['device_removal'],
    ['allocation_classes'],
  ],
])('reads the features, case %#', (text, enabled, disabled) => {
  expect(setupIn(text).facts).toMatchObject({ enabled, disabled });
});

it('remembers a removal, after which the pool accepts no RAIDZ', () => {
  const status = statusText(
    MIRROR,
    'remove: Removal of vdev 1 copied 20G in 0h3m, completed on Mon Jan  4 10:00:00 2027\n',
  );
  expect(startOf(setupIn(status + listText(['vm 1.81T 1.00T 832G']))).pool.hasRemoved).toBe(true);
});
