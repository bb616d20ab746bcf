import { expect, it } from 'vitest';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { puzzles } from '#course/models/expand-pool/plan-request.ts';
import { capacityCodec } from '#widgets/explorables/zfs/capacity-calculator/settings.ts';
import { planCodec } from '#widgets/explorables/zfs/expand-pool/plan-link.ts';
import { REMOVALS, removalCodec } from '#widgets/explorables/zfs/expand-pool/removal-link.ts';
import { decodePool, encodePool } from '#widgets/explorables/zfs/pool-setup/pool-link.ts';
import { hasWrongChecksum, withChecksum } from '#widgets/ui/frame/checksum.ts';
import { encodeFields, parseFragment, readPart, trimPunctuation } from '#widgets/ui/frame/fragment.ts';
import { gameCodec } from './opened-tool.ts';

const game = gameCodec('tool', 'free');
const plan = planCodec('tool', puzzles.grow);
const removal = removalCodec('tool', REMOVALS.mirrors);
const builder = capacityCodec('tool', presetDesigns['six-raidz2']);
const passedPool = {
  encode: (pool) => withChecksum(encodePool(pool)),
  decode: (fields) => decodePool(fields) ?? null,
};

/** Opens a link as a page does. Returns null if the page reports damage. */
function open(codec, link: string) {
  const part = readPart(parseFragment(trimPunctuation(`#?${link}`)), 'tool');
  expect(part.kind).not.toBe('absent');
  return part.kind === 'fields' ? codec.decode(part.fields) : null;
}

const cutsThatOpen = (codec, link: string): string[] =>
  Array.from(link.slice(1), (_, at) => link.slice(0, at + 1)).filter((cut) => open(codec, cut));

const START = 'tool=level:free,zfs:2.4,moves:';
const names = (count: number) => Array.from({ length: count }, (_, at) => `wwn-0x50${at}`).join('~');
const PASTED = [
  `${START},ask:add,names:vm!${names(4)}!0~1,disks:4*hdd4,ashift:12,used:72,vdevs:mirror.0-1~mirror.2-3`,
  `${START},names:vm!${names(12)}!0,disks:12*hdd8,ashift:12,used:40,vdevs:raidz2.0-11`,
  `${START},names:vm!${names(4)}!0~NEW,disks:3*hdd4~1*ssd960,ashift:12,used:9,vdevs:raidz1.0-2~log.stripe.3`,
];
const MIXED_ASHIFTS = `${START},ask:remove,disks:4*hdd4,ashift:12,used:30,ashifts:12.9,vdevs:mirror.0-1~mirror.2-3`;

it.each([
  ...PASTED.map((link) => [link, game]),
  [MIXED_ASHIFTS, removal],
  [`${START}attach.tank.raidz1-0.sdd,marks:0.3,disks:4*hdd4,ashift:12,used:75,vdevs:raidz1.0-2`, game],
  ['tool=level:larger,zfs:2.4,moves:replace.tank.sda.sdc~replace.tank.sdb.sdd', game],
  ['tool=start:mirror.2.hdd4,wanted:raidz2.12.hdd4,free:2.hdd4,zfs:2.3,used:72', plan],
  ['tool=disks:12*hdd4,vdevs:raidz2.0-5~raidz2.6-11', builder],
  ['tool=zfs:2.4,disks:4*hdd4,vdevs:raidz1.0-3,ashift:12,used:75,widened:yes', passedPool],
])('a link to %s opens whole, and not at all if it is cut or has lost a character', (given, codec) => {
  const settings = open(codec, given);
  const link = `tool=${encodeFields(codec.encode(settings))}`;
  expect(open(codec, link)).toEqual(settings);
  expect(cutsThatOpen(codec, link)).toEqual([]);
  const gaps = Array.from(link, (_, at) => link.slice(0, at) + link.slice(at + 1));
  expect(gaps.slice('tool=sum:'.length).filter((gap) => open(codec, gap))).toEqual([]);
});

it('covers any field with the checksum', () => {
  const fields = withChecksum({ level: 'free', later: '12' });
  expect([fields, { ...fields, later: '1' }].map(hasWrongChecksum)).toEqual([false, true]);
});

it.each([...PASTED, MIXED_ASHIFTS])(
  'the released link %s is refused if it is cut after its first fields',
  (link) => {
    expect(open(game, link)).not.toBeNull();
    // What remains of the first fields is a whole link of the earliest releases, which opens the example pool.
    expect(cutsThatOpen(game, link).filter((cut) => trimPunctuation(cut).length > START.length)).toEqual([]);
  },
);

it('refuses a link in an earlier format that ends in its pool', () => {
  expect(open(plan, 'tool=start:mirror.2.hdd4')).toBeNull();
  expect(open(removal, 'tool=rows:data.mirror.2.12,zfs:2.4,used:3')).toBeNull();
});
