import { describe, expect, it } from 'vitest';
import { FIGURES as LIMITS } from '#widgets/figures/pool/LimitFigures.tsx';
import { FIGURES as POOLS } from '#widgets/figures/pool/PoolFigures.tsx';
import { momentWith } from '#widgets/ui/live-figure/time.ts';
import { openShell } from '../../support/shell.ts';
import { frameOf, restAfter, textsIn } from './frames.ts';

const TANK = 'PMX1# zpool create tank mirror sda sdb mirror sdc sdd';
const frameAfter = (figure, ...actions) => frameOf(figure, restAfter(figure, ...actions));
const lastOutput = ({ world }) => world.output.map(({ text }) => text).join('');

/** ZFS lets a disk go offline only if the pool can do without it. */
const canDoWithout = (script, disks) =>
  !lastOutput(
    openShell('pair').play(script, ...disks.map((disk) => `PMX1# zpool offline tank ${disk}`)).simulation,
  ).includes('no valid replicas');

it.each([
  ['sda', 'sdb'],
  ['sda', 'sdc'],
  ['sda', 'sdd'],
  ['sdb', 'sdc'],
  ['sdd', 'sdc'],
])('the pool survives without %s and %s exactly if it does in the simulator', (...disks) => {
  const survives = canDoWithout(TANK, disks);
  expect(textsIn(frameAfter(POOLS.pool, ...disks))).toContain(survives ? 'disk failed' : 'lost');
  expect(survives).toBe(
    disks.includes('sda') !== disks.includes('sdb') && disks.includes('sdc') !== disks.includes('sdd'),
  );
});

describe('the colleague’s disk', () => {
  it('is refused alone, as in the simulator', () => {
    expect(textsIn(frameAfter(LIMITS.grow, 'add'))).toContain('refused');
    openShell('pair').play(TANK, "PMX1# zpool add tank sde\n=> use '-f' to override");
  });

  it.each([
    [['attach'], 4, true],
    [['add', 'force'], 6, false],
    [['add', 'pair'], 6, true],
  ])('after %j, the pool has %i TB, and survives its failure: %s', (actions, size, survives) => {
    const texts = textsIn(frameAfter(LIMITS.grow, ...actions));
    const command = texts.find((text) => text.startsWith('zpool'));
    expect(texts.includes('at risk')).toBe(!survives);
    expect(texts).toContain(`Pool: tank · ${size}\u00a0TB`);
    expect(canDoWithout(`${TANK}\nPMX1# ${command}\n@ advance 1m\nPMX1# zpool status\n=> sde`, ['sde'])).toBe(
      survives,
    );
    expect(textsIn(frameAfter(LIMITS.grow, ...actions, 'sde')).includes('lost')).toBe(!survives);
  });
});

it('a mirror can be removed only from the pool without a RAIDZ, as in the simulator', () => {
  const notes = LIMITS.shrink.stills.map((moment) => textsIn(frameOf(LIMITS.shrink, moment)).at(-1));
  expect(notes).toEqual(['mirror-1 removed', 'mirror-1 cannot be removed']);
  openShell('pair').play(TANK, 'PMX1# zpool remove tank mirror-1\n!> cannot');
  openShell('pair').play(
    'PMX1# zpool create -f tank raidz1 sda sdb sde mirror sdc sdd\nPMX1# zpool remove tank mirror-1\n=> cannot remove',
  );
});

it('a large write fits into one gap up to 80 %, and is split above, in whatever order the levels are tried', () => {
  const isSplit = (level) => frameOf(LIMITS.fill, momentWith({ level })).result.includes('split');
  expect([95, 50, 85, 60, 90, 70, 80, 95].map(isSplit)).toEqual([
    true,
    false,
    true,
    false,
    true,
    false,
    false,
    true,
  ]);
});

it('new data fits into one gap of a half-full pool, and is split in a nearly full one', () => {
  const [half, nearlyFull] = [50, 95].map((level) => frameOf(LIMITS.fill, momentWith({ level })));
  expect(`${half.result} ${half.detail}`).toMatch(/fits into one gap.*large enough gap/);
  expect(`${nearlyFull.result} ${nearlyFull.detail}`).toMatch(
    /split into \d+ pieces.*no gap is large enough/,
  );
});
