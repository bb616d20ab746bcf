import { cleanup, fireEvent, render } from '@testing-library/preact/pure';
import { expect, it } from 'vitest';
import { capacityAdapter } from '#course/models/capacity-calculator/adapter.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import ExpansionGame from '#widgets/explorables/zfs/expand-pool/ExpansionGame.tsx';
import { encodePool } from '#widgets/explorables/zfs/pool-setup/pool-link.ts';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { encodeFields } from '#widgets/ui/frame/fragment.ts';
import { press } from '../../../../support/dom.ts';
import { commands, preparePage, screen, textsOf } from './tool-page.ts';

preparePage();

function open(fields = '') {
  adoptParts(fields && `#?expansion-game=level:free,${fields}`);
  render(<ExpansionGame lang="en" level="free" />);
}

it('opens at rest, with neither a command nor a warning', () => {
  open();
  expect(textsOf('.pool-facts dd')).toEqual(['7.85 TB', 'Any one disk', '–']);
  expect(textsOf('.pool-commands, .boot-warning, [aria-pressed=true]')).toEqual([]);
});

it.each([
  [
    'disks:2*hdd4,vdevs:mirror.0-1,used:95',
    0,
    'Add a second mirror +4 TB Buy 2 × 4 TB · Needs 2 free bays · Reversible while the data fits',
  ],
  [
    'disks:3*hdd4,vdevs:raidz1.0-2',
    0,
    'Add one disk +3.1 TB Buy 1 × 4 TB · Needs 1 free bay · Not reversible',
  ],
  [
    'disks:6*hdd4,vdevs:raidz2.0-5',
    2,
    'Swap in larger disks +16 TB Buy 6 × 8 TB · Also works without a free bay · Not reversible',
  ],
])('says what to buy, what it gives and whether it can be undone for %s', (pool, at, card) => {
  open(pool);
  expect(textsOf('.pool-way')[at]).toBe(card);
});

it('goes on from a way, keeps its commands, and takes the whole way back', () => {
  open();
  const options = textsOf('.pool-way');
  press(/^Swap in larger/);
  const swap = commands();
  press('Continue with this pool');
  expect(textsOf('.pool-sentence b')).toEqual(['RAIDZ1 (3 × 8 TB)']);
  press(/^Add one disk/);
  expect(commands()).toBe(
    `${swap} && zpool set feature@raidz_expansion=enabled tank && zpool attach -w tank raidz1-0 sdg`,
  );
  press(/^Add one disk/);
  // Undo must also work after a reload.
  const link = location.hash;
  cleanup();
  adoptParts(link);
  render(<ExpansionGame lang="en" level="free" />);
  press('Undo');
  expect(textsOf('.pool-way')).toEqual(options);
});

it.each([
  ['disks:3*hdd4,vdevs:raidz1.0-2', /disk without redundancy/, 'mismatched replication level'],
  ['disks:3*hdd4,vdevs:raidz1.0-2', /more parity/, 'you need a new pool'],
  ['disks:3*hdd4,vdevs:raidz1.0-2', /remove a disk/, 'only applicable to mirror'],
  ['disks:2*hdd4,vdevs:mirror.0-1', /remove a disk/, 'the next failure can destroy the pool'],
])('gives no command for the wish on %s about %s', (pool, otherChange, answer) => {
  open(pool);
  press(otherChange);
  expect(textsOf('.widget-result').join()).toContain(answer);
  expect(commands()).toBe('');
  expect(screen().queryByRole('button', { name: /Continue with|Copy$/ })).toBeNull();
});

it('warns of a pool that boots, and gives no command for it', () => {
  open('disks:2*hdd4,vdevs:mirror.0-1,names:rpool!sda3~sdb3!0,ask:larger');
  expect(textsOf('.boot-warning')).toHaveLength(1);
  expect(commands()).toBe('');
});

it('shows no way while a pasted pool is refused, and uses the names of one that is accepted', async () => {
  const status = (state: string) =>
    `  pool: vm\n state: ${state}\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\tvm ${state} 0 0 0\n\t  mirror-2 ${state} 0 0 0\n\t    sdx ONLINE 0 0 0\n\t    sda ${state} 0 0 0\n\nerrors: No known data errors`;
  open();
  press('Paste your zpool status');
  const field = await screen().findByLabelText('Output of zpool status');
  fireEvent.input(field, { target: { value: status('DEGRADED') } });
  expect(textsOf('.pool-paste [role=status]').join()).toContain('Do not expand “vm” now');
  expect(textsOf('.pool-way')).toEqual([]);
  fireEvent.input(field, { target: { value: status('ONLINE') } });
  press('Use this pool');
  expect(textsOf('.pool-paste [role=status]').join()).toContain('size of the disks is still missing');
  fireEvent.change(screen().getByLabelText(/disk size/), { target: { value: '2000000000000' } });
  press('Use this pool');
  press(/^Swap in larger/);
  expect(commands()).toBe(
    'zpool replace -w vm sdx NEW1 && zpool replace -w vm sda NEW2 && zpool online -e vm NEW2',
  );
});

it('returns from the puzzles to the pool and its question', () => {
  open('disks:2*hdd8,vdevs:mirror.0-1,ask:add');
  const before = commands();
  press('Try 12 puzzles');
  press('Back to your pool');
  expect(commands()).toBe(before);
});

it('says beside the commands of a swap that they need free bays, and what a swap without one risks', () => {
  open('disks:2*hdd4,vdevs:mirror.0-1,ask:larger');
  expect(textsOf('.pool-feedback').join()).toContain('no redundancy during each swap');
  expect(textsOf('.pool-next .widget-note').join()).toContain(
    'if you have free bays for the new disks. Otherwise',
  );
});

it('counts no free disks that the capacity calculator does not show', () => {
  adoptParts(`#?pool=${encodeFields(encodePool(capacityAdapter.toPool(presetDesigns['six-raidz2'])))}`);
  render(<ExpansionGame lang="en" level="free" />);
  expect(textsOf('.pool-way')[1]).toContain('Buy 6 × 4 TB');
});

it.each([
  [3, true],
  [12, false],
])('says of a RAIDZ of %i disks that one more gives less than its size: %s', (count, isLess) => {
  open(`disks:${count}*hdd8,vdevs:raidz${count > 3 ? 2 : 1}.0-${count - 1},used:40,ask:widen`);
  expect(textsOf('.pool-feedback').join().includes('gain less')).toBe(isLess);
});

it('never suggests swapping a disk without redundancy in its own bay', () => {
  open('disks:3*hdd4,vdevs:stripe.0-2,ask:larger');
  expect(textsOf('.pool-next .widget-note').join()).toMatch(/^(?!.*one at a time).*must stay installed/);
});
