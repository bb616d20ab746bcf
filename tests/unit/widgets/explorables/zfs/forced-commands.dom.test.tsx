import { fireEvent, render, within } from '@testing-library/preact/pure';
import { beforeEach, expect, it, vi } from 'vitest';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { preparePage } from './expand-pool/tool-page.ts';

preparePage();
beforeEach(() => void vi.useRealTimers());

/** Opens a link with all its folds, and returns the page's text once it matches. */
function textOf(Widget, fields: string, awaited: RegExp): Promise<string> {
  adoptParts(`#?tool=${fields}`);
  render(<Widget lang="en" id="tool" />);
  return vi.waitFor(() => {
    for (const fold of document.querySelectorAll('details:not([open])')) {
      fold.setAttribute('open', '');
      fireEvent(fold, new Event('toggle'));
    }
    expect(document.body.textContent).toMatch(awaited);
    return document.body.textContent;
  });
}

const POOL = 'level:free,disks:4*hdd4~2*ssd960,vdevs:raidz2.0-3,used:10';
const SPECIAL = `${POOL},ask:plan,wanted:raidz2.4.hdd4~special.mirror.2.ssd960`;
const IN_USE = /With -f, ZFS no longer refuses .* disks that are in use/;

it.each([SPECIAL, `${POOL},moves:add.-f.tank.special.mirror.sde.sdf`])(
  'turns off only one check for %s',
  async (link) => {
    const text = await textOf(FromAToB, link, /zpool add --allow-replication-mismatch tank special/);
    expect(text).not.toMatch(/zpool \w+ -f/);
    expect(text).toContain('needs OpenZFS 2.2.4');
  },
);

it('says all that -f turns off in a version without that option', async () => {
  const text = await textOf(FromAToB, `${SPECIAL},zfs:2.1`, /zpool add -f tank special/);
  expect(text).toMatch(IN_USE);
  expect(text).toContain('sector size (ashift)');
});

it('says it for a new pool of unequal disks', async () => {
  const link = `${POOL},ask:plan,wanted:raidz3.5.hdd4_hdd4_hdd4_hdd4_hdd8`;
  expect(await textOf(FromAToB, link, /zpool create -f/)).toMatch(IN_USE);
});

it.each(['yes', 'no'])('says it in the calculator only with -f: %s', async (force) => {
  const text = await textOf(CapacityCalculator, `disks:3*hdd4,vdevs:raidz1.0-2,force:${force}`, /Copy/);
  expect(IN_USE.test(text)).toBe(force === 'yes');
});

it('leads from a status in the calculator’s command to the pool tool', async () => {
  await textOf(CapacityCalculator, 'disks:3*hdd4,vdevs:raidz1.0-2', /Copy/);
  fireEvent.input(document.querySelector('.vb-line-input'), {
    target: { value: '  pool: vm\n state: ONLINE' },
  });
  const link = within(document.querySelector('.field-issue')).getByText('Expand a ZFS pool');
  expect(link.getAttribute('href')).toBe('/en/tools/vdev-expansion/');
});

it.each([
  ['ask:widen', /zfs list shows/],
  ['ask:larger', /zfs list shows/],
  ['ask:plan,wanted:raidz2.5.hdd4', /Move to a new pool/],
  ['ask:plan,wanted:raidz1.4.hdd4', /Preview|existing data is spread|Continue with/],
])('gives a boot pool no command for %s', async (question, awaited) => {
  const pool = 'level:free,names:boot-pool!ada0p2~ada1p2~ada2p2!0,disks:3*hdd4,vdevs:raidz1.0-2,used:10';
  const text = await textOf(FromAToB, `${pool},${question}`, awaited);
  expect(text).not.toMatch(/zpool \w+ (\S+ )*boot-pool/);
});
