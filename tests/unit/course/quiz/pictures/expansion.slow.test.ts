/** Builds each pool in the simulator, and tries the `zpool` commands on copies of it. */
import { describe, expect, it } from 'vitest';
import { expansion, placesOf } from '#course/quiz/pictures/families/expansion.ts';
import { NONE } from '#course/quiz/pictures/family.ts';
import { casesAndExamples, diskName, TB, vdevWords, ZfsHost } from './zfs-host.ts';

const OPENZFS = { 8: '2.2', 9: '2.3' };

function build({ vdevs, newDisks = 0, newTb, pve = 9 }) {
  const sizes = [...vdevs.flatMap(({ disks }) => disks), ...Array(newDisks).fill(newTb)];
  const host = ZfsHost.withDisks(
    sizes.map((tb) => tb * TB),
    OPENZFS[pve],
  );
  const unused = sizes.map((_, slot) => diskName(slot));
  const members = vdevs.map(({ disks }) => unused.splice(0, disks.length));
  for (const [at, { kind, ashift = 12 }] of vdevs.entries())
    host.must(
      `zpool ${at ? 'add' : 'create -o autoexpand=on'} -f -o ashift=${ashift} tank ${vdevWords(kind, members[at])}`,
    );
  const names = vdevs.map(({ kind }, at) => (members[at].length > 1 ? `${kind}-${at}` : members[at][0]));
  return { host, members, names, unused };
}

const availableTb = (host) => Number(host.run('zfs get -Hpo value available tank')) / TB;

/** The failures that the weakest vdev in `zpool status` survives. */
function redundancyOf(host) {
  const vdevs = [...host.run('zpool status tank').matchAll(/^\t {2}(\S+).*((?:\n\t {4}.*)*)/gm)];
  return Math.min(
    ...vdevs.map(([, name, members]) =>
      Number(/^raidz(\d)/.exec(name)?.[1] ?? Math.max(members.split('\n').length - 2, 0)),
    ),
  );
}

/** For each vdev and for a new one, whether any command gains space and keeps the redundancy. */
function growingPlaces(facts) {
  const { host, members, names, unused } = build(facts);
  const [space, redundancy] = [availableTb(host), redundancyOf(host)];
  const gains = (commands) => {
    const copy = host.copy();
    return (
      copy.succeeds(commands.join(' && ')) &&
      availableTb(copy) > space + 0.5 &&
      redundancyOf(copy) >= redundancy
    );
  };
  const existing = facts.vdevs.map(({ kind, disks }, at) => {
    const bySize = members[at].toSorted(
      (a, b) => disks[members[at].indexOf(a)] - disks[members[at].indexOf(b)],
    );
    const replacements = unused.map((disk, step) => `zpool replace -w tank ${bySize[step]} ${disk}`);
    const attach = `zpool attach -w tank ${kind === 'mirror' ? bySize[0] : names[at]} ${unused[0]}`;
    return gains([attach]) || replacements.some((_, last) => gains(replacements.slice(0, last + 1)));
  });
  return [...existing, gains([`zpool add -f tank ${unused.length > 1 ? 'mirror' : ''} ${unused.join(' ')}`])];
}

function removableVdevs(facts) {
  const { host, names } = build(facts);
  // A reservation takes the space as data would, without terabytes having to be written.
  host.must(`zfs create -o refreservation=${facts.usedTb * TB} tank/data`);
  return names.map((name) => host.copy().succeeds(`zpool remove -w tank ${name}`));
}

describe('growing and shrinking a pool', () => {
  it.each([
    ['grow', growingPlaces],
    ['remove', removableVdevs],
  ])('has the simulator’s answer to each case (%s)', (task, play) => {
    for (const facts of casesAndExamples('expansion').filter((one) => one.task === task)) {
      const options = expansion.ask(facts, 'en').options.filter(({ id }) => id !== NONE);
      expect(
        options.map(({ right }) => right),
        JSON.stringify(facts),
      ).toEqual(play(facts));
    }
  });

  const mirror = (...disks) => ({ kind: 'mirror', disks });

  it('names the space that each command gains', () => {
    const vdevs = [mirror(2, 4), { kind: 'raidz1', disks: [2, 2, 2] }];
    const places = placesOf({ task: 'grow', vdevs, newDisks: 2, newTb: 8, pve: 9 }, 'en');
    expect(places.map(({ reason, tb }) => `${reason} ${tb}`)).toEqual(['replaced 2', 'widened 2', 'added 8']);
  });

  it.each([
    [
      'data that fills the other vdevs exactly',
      { task: 'remove', vdevs: [mirror(2, 2), mirror(4, 4)], usedTb: 2 },
    ],
    ['data that nearly fills them', { task: 'remove', vdevs: [mirror(8, 8), mirror(4, 4)], usedTb: 7 }],
    [
      'vdevs that differ in redundancy',
      { task: 'grow', vdevs: [mirror(2, 2), mirror(2, 2, 2)], newDisks: 2, newTb: 4, pve: 9 },
    ],
  ])('is not asked with %s', (_, facts) => {
    expect(expansion.schema.safeParse(facts).success).toBe(false);
  });
});
