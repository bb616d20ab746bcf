/**
 * Quiz question templates on parity, rebuilds and the space of ZFS pools. `slip` is the result of a typical mistake.
 */
import { expectedReadErrors, readErrorProbability, TERABYTE } from '#availability/read-errors.ts';
import { slopBytes } from '#simulator/zfs/space/pool-space.ts';
import { raidzAllocation } from '#simulator/zfs/vdev/raidz.ts';
import { installerArcGb } from '../../models/cluster-planner/memory.ts';
import { xor } from '../../models/storage/xor.ts';
import { type Pick, template } from '../template.ts';
import { round } from './numbers.ts';

const KIB = 1024;
const GIB = KIB ** 3;
const TIB = KIB ** 4;

/** Four bits with their decimal value: `0110 (6)`. */
const bits = (value: number) => `${value.toString(2).padStart(4, '0')} (${value})`;

function stripe(pick: Pick) {
  const [first, second, third] = pick([
    [9, 5, 6],
    [12, 10, 3],
    [7, 13, 4],
    [11, 6, 14],
    [3, 9, 13],
    [14, 7, 5],
  ] as const);
  const parity = xor(first, second, third);
  const texts = { d1: bits(first), d2: bits(second), d3: bits(third), p: bits(parity) };
  return { first, second, third, parity, texts };
}

function allocation([disks, parity, block]: readonly [number, number, number]) {
  const sectors = raidzAllocation({ disks, parity, blockBytes: block * KIB, sectorBytes: 4 * KIB });
  return {
    disks,
    level: parity,
    block,
    multiple: parity + 1,
    data: sectors.data,
    parity: sectors.parity,
    sectors: sectors.allocated,
    allocated: sectors.allocated * 4,
    unpadded: (sectors.data + sectors.parity) * 4,
    efficiency: round(100 * sectors.efficiency, 1),
    ideal: round((100 * (disks - parity)) / disks, 1),
  };
}

export const storageTemplates = {
  'xor-parity': template(6, (pick) => {
    const { first, second, parity, texts } = stripe(pick);
    return { ...texts, answer: parity, slip: xor(first, second) };
  }),
  'xor-rebuild': template(6, (pick) => {
    const { first, third, parity, texts } = stripe(pick);
    return { ...texts, answer: xor(first, third, parity), slip: xor(first, third) };
  }),
  'write-hole': template(6, (pick) => {
    const { second, third, parity, texts } = stripe(pick);
    const changed = pick([1, 2, 8]);
    const answer = xor(changed, third, parity);
    return { ...texts, changed: bits(changed), result: bits(answer), answer, slip: second };
  }),
  'read-error': template(6, (pick) => {
    const disks = pick([4, 5, 6]);
    const size = pick([10, 12, 14, 16, 18, 20]);
    const read = (disks - 1) * size;
    const mean = expectedReadErrors(read * TERABYTE, 1e-15);
    const answer = round(100 * readErrorProbability(read * TERABYTE, 1e-15), 1);
    return { disks, size, read, mean: round(mean, 3), answer, slip: round(100 * mean, 1) };
  }),
  'resilver-time': template(6, (pick) => {
    const size = pick([10, 12, 14, 16, 18, 20]);
    const used = pick([25, 40, 60]);
    const rate = pick([150, 250]);
    const whole = (size * TERABYTE) / (rate * 1e6) / 3600;
    return {
      size,
      used,
      rate,
      data: (size * used) / 100,
      answer: round((whole * used) / 100, 1),
      slip: round(whole, 1),
    };
  }),
  'arc-limit': template(6, (pick) => {
    const ram = pick([48, 96, 144, 192, 384, 512]);
    return { ram, tenth: ram / 10, answer: installerArcGb(ram), half: ram / 2 };
  }),
  'snapshot-space': template(6, (pick) => {
    const size = pick([80, 120, 200, 250, 300, 400]);
    const changed = pick([6, 9, 14]);
    const added = pick([20, 35]);
    return { size, changed, added, both: changed + added };
  }),
  'raidz-padding': template(6, (pick) =>
    allocation(
      pick([
        [7, 1, 16],
        [5, 2, 16],
        [10, 2, 32],
        [9, 3, 16],
        [8, 1, 8],
        [7, 3, 8],
      ] as const),
    ),
  ),
  'raidz-efficiency': template(6, (pick) =>
    allocation(
      pick([
        [7, 1, 16],
        [5, 2, 16],
        [9, 2, 16],
        [9, 3, 16],
        [8, 1, 32],
        [7, 2, 8],
      ] as const),
    ),
  ),
  'raidz-small-blocks': template(6, (pick) =>
    allocation(
      pick([
        [7, 1, 16],
        [8, 1, 8],
        [10, 1, 32],
        [7, 2, 8],
        [8, 2, 8],
        [10, 2, 32],
      ] as const),
    ),
  ),
  'raidz-usable': template(6, (pick) => {
    const { disks, level, efficiency } = allocation([pick([6, 8, 10]), 2, 128]);
    const size = pick([6, 8, 10, 12, 16, 18]);
    const raw = (disks * size * TERABYTE) / TIB;
    const net = (raw * efficiency) / 100;
    const answer = round(net - slopBytes(net * TIB) / TIB, 1);
    const slip = round((disks * size * efficiency) / 100, 1);
    return { disks, level, size, efficiency, raw: round(raw, 1), answer, slip, tolerance: answer / 100 };
  }),
  slop: template(6, (pick) => {
    const size = pick([1, 2, 3, 12, 40, 60]);
    return { size, share: (size * TIB) / 32 / GIB, answer: slopBytes(size * TIB) / GIB };
  }),
  'days-until-full': template(6, (pick) => {
    const size = pick([5000, 6000, 8000, 10_000, 12_000, 20_000]);
    const used = pick([72, 78, 81]);
    const growth = pick([10, 20]);
    const room = (size * (90 - used)) / 100;
    return { size, used, growth, room, answer: room / growth, slip: (size * (100 - used)) / 100 / growth };
  }),
};
