import { describe, expect, it } from 'vitest';
import { FIGURES as ZFS } from '../../../../src/widgets/figures/mirror/ChecksumFigures.tsx';
import { FIGURES as RAID } from '../../../../src/widgets/figures/mirror/RaidFigures.tsx';
import { play } from '../../shell/damage/play.ts';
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

  it('ZFS shows two different checksums, and the customer never gets the price', () => {
    const stops = stopsFrom(ZFS.detect, { time: 0, actions: [{ name: `flip-${bit}`, at: 0 }] });
    const frames = stops.map((stop) => frameOf(ZFS.detect, stop));
    expect(frames.map(paidIn).filter(Boolean)).toEqual([]);
    expect(
      new Set(
        textsIn(frames.at(-1))
          .join(' ')
          .match(/#\d{4}/g),
      ).size,
    ).toBe(2);
  });
});

it('ZFS delivers the good copy, and writes it over the damaged one', () => {
  const frame = frameAfter(ZFS.repair, 'read');
  expect(paidIn(frame)).toBe('pays €49');
  expect(textsIn(frame).filter((text) => text.startsWith('€'))).toEqual(['€49', '€49']);
});

it.each([
  [['fail'], 'right: 8 − 3 = 5'],
  [['cut', 'fail'], 'wrong: 8 − 7 = 1, not 5'],
])('after %j, RAID-5 calculates "%s"', (actions, sum) => {
  expect(textsIn(frameAfter(RAID['write-hole'], ...actions))).toContain(sum);
});

it.each([
  [['fail'], false],
  [['scrub', 'fail'], true],
])('after %j, the invoices survive in the figure as in the simulator: %s', (actions, survives) => {
  play(
    'pair',
    `PMX1# zpool create tank mirror sda sdb
    PMX1# dd if=/dev/urandom of=/tank/invoices bs=1M count=64; zpool sync tank
    PMX1# dd if=/dev/urandom of=/dev/sda bs=1M count=400 seek=20 conv=notrunc
    ${actions.includes('scrub') ? 'PMX1# zpool scrub -w tank' : ''}
    PMX1# zpool offline tank sdb; zpool scrub -w tank; zpool status tank
    ${survives ? '=>' : '!>'} No known data errors`,
  );
  expect(frameAfter(ZFS.scrub, ...actions).result).toBe(
    survives ? 'Nothing is lost.' : 'The invoices are lost.',
  );
});
