import { cleanup, fireEvent, render } from '@testing-library/preact/pure';
import { expect, it } from 'vitest';
import { ExpandPool } from '#widgets/explorables/zfs/expand-pool/ExpandPool.tsx';
import { EXTRAS } from '#widgets/explorables/zfs/expand-pool/extras.ts';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { press } from '../../../../support/dom.ts';
import { inLanguage } from '../../../../support/language.ts';
import {
  datasetText,
  listText,
  MIRROR,
  statusText,
  TWO_MIRRORS,
  TWO_MIRRORS_LIST,
} from '../../../../support/pool-outputs.ts';
import { gameCodec } from './opened-tool.ts';
import { open, paste } from './pasting.tsx';
import { commands, preparePage, screen, textsOf } from './tool-page.ts';

preparePage();

const textOf = (selector: string) => textsOf(selector).join(' | ');
const setUsage = (value: number) => fireEvent.input(screen().getByRole('slider'), { target: { value } });

const UNCLAIMED = statusText(MIRROR) + listText(['vm 1.81T 1.00T 832G 5.45T']);

it('offers the space that is already there first, and keeps that through a reload and later changes', async () => {
  await paste(UNCLAIMED);
  open(location.hash);
  expect(textOf('.pool-facts dd')).toMatch(/^1\.93 TB/);
  expect(textOf('.pool-way')).toMatch(/^Use the space that is already there \+5\.9 TB Costs nothing/);
  press(/^Use the space/);
  expect(textOf('.pool-board')).not.toContain('leaves');
  press('Continue with this pool');
  open(location.hash);
  expect(textOf('.pool-facts dd')).toMatch(/^7\.\d+ TB/);
  expect(textOf('.pool-way')).not.toContain('already there');
  press(/^Add a second mirror/);
  expect(commands()).toBe('zpool online -e vm sda sdb && zpool add vm mirror NEW1 NEW2');
});

it('counts unclaimed space only for a way whose commands claim it', async () => {
  await paste(UNCLAIMED);
  press(/^Add a second mirror/);
  expect(textOf('.pool-facts dd')).toMatch(/^1\.93 → 9\.\d+ TB/);
  press(/^Swap in larger/);
  expect(textOf('.pool-way')).toContain('Swap in larger disks +8 TB Buy 2 × 16 TB');
  expect(textOf('.pool-feedback')).toContain('The new size includes 5.9 TB that your disks already have');
  expect(commands()).toMatch(/zpool online -e vm NEW2$/);
});

it('warns about the boot loader only for a way that changes the disks of a boot pool', async () => {
  await paste(UNCLAIMED.replaceAll('vm', 'rpool'));
  press(/^Use the space/);
  expect(textOf('.pool-way')).not.toContain('zpool');
  expect(textOf('.pool-result > .widget-note')).toMatch(/^The node probably boots from this pool/);
  press(/^Swap in larger/);
  expect(textOf('.pool-result > .widget-note')).toContain('boot loader');
});

it.each([
  ['nothing', ''],
  ['CAP', TWO_MIRRORS_LIST],
])('names the highest usage for a removal if the text has %s, until the reader sets one', async (_, list) => {
  await paste(statusText(TWO_MIRRORS) + list);
  press('remove a vdev?');
  open(location.hash);
  expect(textOf('.pool-feedback strong')).toBe('Yes, if the pool is at most 48 % full.');
  expect(textOf('.pool-next .widget-note')).toMatch(/at most 1\.70T as USED/);
  expect(textOf('.pool-commands samp')).toBe('');
  setUsage(48);
  expect(textOf('.pool-feedback strong')).toMatch(
    /^Yes, it can be removed if all vdevs have the same ashift/,
  );
  expect(textOf('.pool-feedback')).toMatch(/Afterwards, the pool is about 96 % full/);
  setUsage(49);
  expect(textOf('.pool-commands samp')).toContain('out of space');
});

it('refuses a removal for the reservations in zfs list', async () => {
  await paste(statusText(TWO_MIRRORS) + TWO_MIRRORS_LIST + datasetText('2.80T', '727G'));
  expect(textOf('.pool-notes')).toContain('2.80T of 3.51T is in use (80 %)');
  press('remove a vdev?');
  expect(textOf('.pool-feedback strong')).toBe('No, the vdev cannot be removed.');
  expect(textOf('.pool-feedback')).toMatch(/at most 1\.\d+T as USED/);
});

it('treats the usage in a released link of a pasted pool as unchecked', () => {
  open(
    '#?expansion-game=level:free,zfs:2.4,moves:,ask:remove,names:vm!sda~sdb~sdc~sdd!0~1,disks:4*hdd4,ashift:12,used:75,vdevs:mirror.0-1~mirror.2-3',
  );
  expect(textOf('.pool-feedback strong')).toBe('Yes, if the pool is at most 49 % full.');
});

/** Opens a plan for a pool with free disks. */
function plan(pool: string, usage: string) {
  cleanup();
  adoptParts(`#?expansion-game=level:free,ask:plan,${pool},used:30,usage:${usage}`);
  render(inLanguage('en', <ExpandPool codec={gameCodec('expansion-game', 'free')} extras={EXTRAS} />));
}

it.each(['assumed', 'derived'])('gives up no redundancy before a removal while the usage is %s', (usage) => {
  plan('wanted:mirror.3.hdd4,disks:2*hdd8,vdevs:mirror.0-1', usage);
  expect(textOf('.pool-feedback')).toMatch(/^This is possible if the pool is at most/);
  expect(commands()).toBe('');
  setUsage(31);
  expect(commands()).toContain('zpool remove');
});

it('names the highest usage for a plan that keeps its redundancy, and for a new pool', () => {
  plan('wanted:mirror.2.hdd4,disks:2*hdd8~2*hdd4,vdevs:mirror.0-1', 'derived');
  expect(commands()).toBe('zpool add tank mirror sdc sdd && zpool remove -w tank mirror-0');
  expect(textOf('.pool-next .widget-note')).toMatch(/at most 3\.\d+T as USED/);
  plan('wanted:mirror.2.hdd4,disks:5*hdd4,vdevs:raidz1.0-2', 'assumed');
  expect(textOf('.pool-next')).toContain('Your data fits only if zfs list shows at most 3.51T');
});

const NOTE = '|block size: 512B configured, 4096B native';

it('keeps the ashift that the status reports', async () => {
  await paste(statusText(['mirror-0', `  sda${NOTE}`, `  sdb${NOTE}`]));
  open(location.hash);
  expect(textOf('.pool-notes')).toContain('ashift 9');
  press(/^Add a second mirror/);
  expect(commands()).toBe('zpool add -o ashift=9 vm mirror NEW1 NEW2');
  press(/^Swap in larger/);
  expect(commands()).toContain('zpool replace -w -o ashift=9 vm sda NEW1');
});

it('prints no refusal for the assumed ashift of a vdev without the note', async () => {
  await paste(statusText(TWO_MIRRORS.with(1, `  sda${NOTE}`)));
  press('remove a vdev?');
  expect(textOf('.pool-feedback strong')).toMatch(/^Probably not/);
  expect(textOf('.pool-commands')).toBe('');
});

it('names a feature that the pool may lack, and enables one that it does lack', async () => {
  const old = statusText(TWO_MIRRORS, 'status: Some supported features are not enabled on the pool.\n');
  await paste(old);
  press(/^Add another mirror/);
  expect(textOf('.pool-next .widget-note')).toContain('Undoing this needs the feature device_removal');
  await paste(`${old}vm  feature@device_removal  disabled  local\n`);
  press('remove a vdev?');
  expect(commands()).toBe('zpool set feature@device_removal=enabled vm && zpool remove -w vm mirror-1');
});
