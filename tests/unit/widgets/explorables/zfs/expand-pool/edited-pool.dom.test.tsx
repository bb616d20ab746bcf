import { cleanup, fireEvent, render, within } from '@testing-library/preact/pure';
import { describe, expect, it } from 'vitest';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { press } from '../../../../support/dom.ts';
import { listText, statusText, TWO_MIRRORS, TWO_MIRRORS_LIST } from '../../../../support/pool-outputs.ts';
import { enterText, open, openPasteField, paste } from './pasting.tsx';
import { commands, preparePage, screen, textsOf } from './tool-page.ts';

preparePage();

const PAIRS = ['mirror-0', '  ata-A1', '  ata-A2', 'mirror-3', '  ata-B1', '  ata-B2', '  ata-B3'];
const ON_PARTITIONS = [
  'mirror-0',
  '  ata-A1-part3',
  '  ata-A2-part3',
  'mirror-1',
  '  ata-B1',
  '  ata-B2',
  '  ata-B3',
];

async function openForm(text: string) {
  await paste(text);
  press('More about the pool');
  await screen().findByRole('group', { name: 'Data vdev 1' });
}

const choose = (row: string, label: string, value: string | number) =>
  fireEvent.change(within(screen().getByRole('group', { name: row })).getByLabelText(label), {
    target: { value: String(value) },
  });
const removeRow = (number: number) => press(`Current pool: remove row ${number}`);

function chooseInMenu(name: string | RegExp) {
  // The DOM of these tests has no popovers.
  Object.assign(HTMLElement.prototype, { showPopover() {}, hidePopover() {} });
  fireEvent.click(document.querySelector('.widget-menu > button'));
  press(name);
}

/** The disks that "Larger disks" replaces, which are all that the data vdevs have. */
function replacedDisks(): string {
  press(/^(Larger disks everywhere|Swap in larger)/);
  const disks = [...commands().matchAll(/replace -w (?:-o \S+ )?vm (\S+)/g)].map(([, name]) => name);
  return disks.sort().join(' ');
}

const EDITS: [string, () => void, string][] = [
  ['a cache', () => press('Add: Cache'), 'ata-A1 ata-A2 ata-B1 ata-B2 ata-B3'],
  ['a log', () => press('Add: Log'), 'ata-A1 ata-A2 ata-B1 ata-B2 ata-B3'],
  ['free disks', () => press(/^Add: Disks/), 'ata-A1 ata-A2 ata-B1 ata-B2 ata-B3'],
  [
    'a wider first vdev',
    () => choose('Data vdev 1', 'Disks per vdev', 3),
    'OLD1 ata-A1 ata-A2 ata-B1 ata-B2 ata-B3',
  ],
  [
    'a repeated first vdev',
    () => choose('Data vdev 1', 'vdevs', 2),
    'OLD1 OLD2 ata-A1 ata-A2 ata-B1 ata-B2 ata-B3',
  ],
  ['another type', () => choose('Data vdev 2', 'Type', 'raidz1'), 'ata-A1 ata-A2 ata-B1 ata-B2 ata-B3'],
  ['a removed first vdev', () => removeRow(1), 'ata-B1 ata-B2 ata-B3'],
  [
    'a vdev in place of a removed one',
    () => {
      removeRow(1);
      press(/^Add: Data vdev/);
    },
    'OLD1 OLD2 OLD3 ata-B1 ata-B2 ata-B3',
  ],
  [
    'fewer disks and back',
    () => {
      for (const count of [2, 1, 3]) choose('Data vdev 2', 'Disks per vdev', count);
    },
    'ata-A1 ata-A2 ata-B1 ata-B2 ata-B3',
  ],
];

describe.each(EDITS)('after %s in the form and a reload', (_, edit, disks) => {
  it('each name is on its own disk', async () => {
    await openForm(statusText(PAIRS));
    edit();
    open(location.hash);
    expect(replacedDisks()).toBe(disks);
  });

  it('a boot pool keeps its name and gets no commands', async () => {
    await openForm(statusText(ON_PARTITIONS));
    edit();
    open(location.hash);
    expect(textsOf('.pool-sentence p').join()).toContain('“vm”');
    expect(replacedDisks()).toBe('');
    expect(document.querySelectorAll('.boot-warning')).toHaveLength(1);
  });
});

it('keeps a vdev’s number with it, and names no vdev whose number is unknown', async () => {
  await openForm(statusText(PAIRS));
  removeRow(1);
  press(/^Add: Data vdev/);
  press('remove a vdev?');
  expect(commands()).toBe('');
  expect(textsOf('.pool-next').join()).toContain('needs the number of the vdev');
  fireEvent.change(screen().getByLabelText(/^vdev \(/), { target: { value: 'mirror-0' } });
  expect(commands()).toBe('zpool remove -w vm mirror-3');
});

it.each([
  [1, 'zpool online -e vm ata-B1 ata-B2 ata-B3'],
  [2, ''],
])('leaves unclaimed space with its vdev when row %i is removed', async (row, command) => {
  const list = listText([
    'vm 5.44T 1.00T 4.44T',
    ...['mirror-0 3.62T 512G 3.12T', '  ata-A1 3.64T', '  ata-A2 3.64T'],
    ...['mirror-3 1.81T 512G 1.31T 1.81T', '  ata-B1 3.64T', '  ata-B2 3.64T', '  ata-B3 3.64T'],
  ]);
  await openForm(statusText(PAIRS) + list);
  removeRow(row);
  const claim = screen().queryByRole('button', { name: /^Use the space/ });
  if (claim) fireEvent.click(claim);
  expect(commands()).toBe(command);
});

it('gives no new disk the name of an existing one', async () => {
  await paste(statusText(['mirror-0', '  NEW1', '  NEW3']));
  press(/^Add a second mirror/);
  expect(commands()).toBe('zpool add vm mirror NEW2 NEW4');
});

it.each([
  ['removing a vdev in the form', async () => removeRow(1)],
  [
    'pasting another pool',
    async () => {
      fireEvent.input(await openPasteField(), {
        target: { value: statusText(TWO_MIRRORS) + TWO_MIRRORS_LIST },
      });
      press('Use this pool');
    },
  ],
  ['opening the puzzles', async () => press(/^Try 12 puzzles/)],
  ['Reset', async () => chooseInMenu('Reset')],
])('brings the names back with Undo after %s', async (_, discard) => {
  await openForm(statusText(PAIRS));
  await discard();
  chooseInMenu(/^(Undo|Restore my settings)/);
  expect(replacedDisks()).toBe('ata-A1 ata-A2 ata-B1 ata-B2 ata-B3');
});

it('keeps a pasted text after Cancel', async () => {
  await enterText(statusText(PAIRS));
  press('Cancel');
  expect((await openPasteField()).value).toBe(statusText(PAIRS));
  expect(textsOf('.pool-paste b').join()).toContain('mirror (2 disks)');
});

it('tells a disk that the form has added from the disks to buy', async () => {
  await openForm(statusText(PAIRS));
  choose('Data vdev 1', 'Disks per vdev', 3);
  replacedDisks();
  expect(commands()).toMatch(/vm ata-\w+ NEW1 .* vm OLD1 NEW\d/);
  expect(textsOf('.pool-next .widget-note').join()).toContain('OLD1 stands for a disk that is already in');
});

describe('the capacity calculator', () => {
  function openCalculator(hash: string) {
    cleanup();
    adoptParts(hash);
    render(<CapacityCalculator lang="en" isTool />);
  }
  const linkBack = () => screen().getByRole<HTMLAnchorElement>('link', { name: 'Expand this pool' }).hash;

  it.each([
    '#?pool=zfs:2.4,disks:2*hdd4,vdevs:mirror.0-1,ashift:12,used:40,boot:yes',
    '#?vdev-builder=disks:2*hdd4,vdevs:mirror.0-1,pool:rpool',
  ])('passes an edited pool on as a boot pool: %s', (hash) => {
    openCalculator(hash);
    fireEvent.input(screen().getAllByLabelText('Disk size')[0], { target: { value: '8' } });
    openCalculator(location.hash.replace(/pool=[^&]*&?/, ''));
    open(linkBack());
    press(/^Swap in larger/);
    expect(textsOf('.pool-sentence b').join()).toContain('8 TB');
    expect(commands()).toBe('');
  });

  it('returns an unchanged pool with its names', async () => {
    const link = Object.assign(document.createElement('a'), { href: '/en/tools/vdev-builder/' });
    const sidebar = Object.assign(document.createElement('nav'), { className: 'section-pages' });
    sidebar.append(link);
    document.body.append(sidebar);
    await paste(statusText(PAIRS));
    sidebar.remove();
    openCalculator(link.hash);
    open(linkBack());
    expect(replacedDisks()).toBe('ata-A1 ata-A2 ata-B1 ata-B2 ata-B3');
  });
});
