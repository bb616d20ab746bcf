import { describe, expect, it } from 'vitest';
import { FIGURES as ZFS } from '#widgets/figures/raid-and-checksum/ChecksumFigures.tsx';
import { FIGURES as RAID } from '#widgets/figures/raid-and-checksum/RaidFigures.tsx';
import { openShell } from '../../support/shell.ts';
import { frameOf, restAfter, stopsFrom, textsIn } from './frames.ts';

const frameAfter = (figure, ...actions) => frameOf(figure, restAfter(figure, ...actions));
const paidIn = (frame) => textsIn(frame).find((text) => text.startsWith('pays'));

it('RAID-1 delivers the right price after an error that the disk reports', () => {
  expect(paidIn(frameAfter(RAID['read-error'], 'fail'))).toBe('pays €49');
});

describe.each([2, 3, 4, 5, 6, 7])('with bit %i flipped', (bit) => {
  const wrong = 49 ^ (0x80 >> bit);

  it('RAID-1 passes the wrong price on, and cannot tell which copy is right', () => {
    expect(paidIn(frameAfter(RAID['flipped-bit'], `flip-${bit}`))).toBe(`pays €${wrong}`);
    expect(textsIn(frameAfter(RAID['flipped-bit'], `flip-${bit}`, 'compare'))).toContain(`€${wrong} or €49?`);
  });

  it('ZFS holds this very price back, sells the right one, and repairs the disk', () => {
    const stops = stopsFrom(ZFS.detect, { time: 0, actions: [{ name: `flip-${bit}`, at: 0 }] });
    const frames = stops.slice(2).map((stop) => frameOf(ZFS.detect, stop));
    const shown = (pattern) => frames.map((frame) => textsIn(frame).join('\n').match(pattern));
    expect(frames.map(paidIn)).toEqual([undefined, 'pays €49', 'pays €49']);
    expect(shown(/#\d{4}/g).map((checksums) => new Set(checksums).size)).toEqual([2, 1, 1]);
    expect(shown(/^€\d+/m).flat()).toEqual([`€${wrong}`, `€${wrong}`, '€49']);
  });

  it('only RAID counts a wrong price, and ZFS offers every bit again', () => {
    expect(textsIn(frameAfter(RAID['flipped-bit'], `flip-${bit}`))).toContain('Sales at a wrong price: 1');
    const again = frameAfter(ZFS.detect, 'flip-4', `flip-${bit}`);
    expect(textsIn(again)).toContain('Sales at a wrong price: 0');
    expect(again.detail).toContain(`€${wrong}`);
    expect(again.handles).toHaveLength(6);
  });
});

it('the states of the view "repair" are still the damage, the sale and the repair', () => {
  const frames = ZFS.repair.states.map((moment) => frameOf(ZFS.repair, moment));
  expect(frames.map((frame) => [paidIn(frame), textsIn(frame).includes('repaired')])).toEqual([
    [undefined, false],
    ['pays €49', false],
    ['pays €49', true],
  ]);
});

it.each([
  ['write hole', RAID['write-hole'], ['fail', 'cut', 'fail']],
  ['scrub', ZFS.scrub, ['fail', 'scrub', 'fail']],
])('the %s figure offers one handle at a time, and needs no second run', (_, figure, story) => {
  const offered = [0, 1, 2, 3].map((count) => frameAfter(figure, ...story.slice(0, count)).handles);
  expect(offered.map((handles) => handles.map(({ action }) => action).join())).toEqual([...story, '']);
});

it.each([
  [['fail'], 'right: 8 − 3 = 5'],
  [['fail', 'cut', 'fail'], 'wrong: 8 − 7 = 1, not 5'],
])('after %j, RAID-5 calculates "%s"', (actions, sum) => {
  expect(textsIn(frameAfter(RAID['write-hole'], ...actions))).toContain(sum);
});

it.each([
  [['fail'], false],
  [['fail', 'scrub', 'fail'], true],
])('after %j, the invoices survive in the figure as in the simulator: %s', (actions, survives) => {
  openShell('pair').play(`PMX1# zpool create tank mirror sda sdb
    PMX1# dd if=/dev/urandom of=/tank/invoices bs=1M count=64; zpool sync tank
    PMX1# dd if=/dev/urandom of=/dev/sda bs=1M count=400 seek=20 conv=notrunc
    ${actions.includes('scrub') ? 'PMX1# zpool scrub -w tank' : ''}
    PMX1# zpool offline tank sdb; zpool scrub -w tank; zpool status tank
    ${survives ? '=>' : '!>'} No known data errors`);
  expect(frameAfter(ZFS.scrub, ...actions).result).toBe(
    survives ? 'Nothing is lost.' : 'The invoices are lost.',
  );
});
