import { cleanup, fireEvent, render, within } from '@testing-library/preact/pure';
import { expect, it } from 'vitest';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import { NodeCards } from '#widgets/activities/my-cluster/NodeCards.tsx';
import { poolFragments } from '#widgets/activities/my-cluster/pool-links.ts';
import CapacityCalculator from '#widgets/explorables/zfs/capacity-calculator/CapacityCalculator.tsx';
import { adoptParts } from '#widgets/ui/frame/address.ts';
import { clusterOf } from '../../../my-cluster/support.ts';
import { press } from '../../../support/dom.ts';
import { inLanguage } from '../../../support/language.ts';
import { open } from '../../explorables/zfs/expand-pool/pasting.tsx';
import { commands, preparePage, screen, textsOf } from '../../explorables/zfs/expand-pool/tool-page.ts';

preparePage();

const END = '\nerrors: No known data errors\n';
const rowsOf = (names: string[]) => names.map((name) => `\t  ${name} ONLINE 0 0 0\n`).join('');
const tableOf = (names: string[]) =>
  `  pool: daten\n state: ONLINE\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\tdaten ONLINE 0 0 0\n${rowsOf(names)}`;
const RAIDZ = tableOf(['raidz1-0', '  ata-SN1', '  ata-SN2', '  ata-SN3']);
const ASSUMED = 'the missing sizes are assumed';

const linksOf = (source: string) => [...poolFragments(source, clusterOf(source)).values()];

it.each([
  ['a cut status', RAIDZ],
  ['a faulty cache', `${RAIDZ}\tcache\n\t  sdx FAULTED 0 0 0\n${END}`],
  [
    'a checkpoint',
    RAIDZ.replace('config:', 'checkpoint: created Sun Jan 10 2027, consumes 1M\nconfig:') + END,
  ],
  ['two pools that the report has merged', RAIDZ + END + tableOf(['mirror-0', '  sda', '  sdb']) + END],
])('gives no links for %s', async (_, source) => {
  render(inLanguage('en', <NodeCards cluster={clusterOf(source)} source={source} />));
  await screen().findByText(/A pool gets no links/);
  expect(textsOf('a')).toEqual(['Expand a ZFS pool']);
});

it('gives no links without the pasted text', () => {
  render(inLanguage('en', <NodeCards cluster={clusterOf(RAIDZ + END)} source={undefined} />));
  expect(textsOf('a')).toEqual(['Expand a ZFS pool']);
});

it('links to each node’s own pool, and gives a boot pool no commands', async () => {
  render(inLanguage('en', <NodeCards cluster={clusterOf(EXAMPLE)} source={EXAMPLE} />));
  const links = await screen().findAllByRole<HTMLAnchorElement>('link', { name: /^Expand this pool/ });
  const opened = links.map(({ hash }) => {
    open(hash);
    expect(document.body.textContent).not.toContain(ASSUMED);
    press(/^(Larger disks everywhere|Swap in larger)/);
    return commands().match(/DISK\d/g)?.length ?? 0;
  });
  expect(opened).toEqual([0, 3, 0, 2]);
});

it('passes placeholders for the names, and marks guessed sizes until they are replaced', async () => {
  const [links] = linksOf(RAIDZ + END);
  expect(JSON.stringify(links)).not.toMatch(/daten|ata-SN/);
  open(links.expand);
  press(/^Swap in larger/);
  expect(commands()).toContain('zpool replace -w POOL DISK1 NEW1');
  expect(textsOf('.pool-next .widget-note').join()).toContain('POOL stands for the pool');
  press('More about the pool');
  const row = within(await screen().findByRole('group', { name: /^Data vdev/ }));
  fireEvent.change(row.getByLabelText('Disks per vdev'), { target: { value: '4' } });
  expect(textsOf('.pool-sentence b').join()).toContain('4');
  expect(textsOf('.pool-notes').join()).toContain(ASSUMED);
});

it('marks guessed sizes in the capacity calculator, and in the pool that it passes on', () => {
  cleanup();
  adoptParts(linksOf(RAIDZ + END)[0].calculator);
  render(<CapacityCalculator lang="en" isTool />);
  expect(document.body.textContent).toContain(ASSUMED);
  const { hash } = screen().getByRole<HTMLAnchorElement>('link', { name: 'Expand this pool' });
  open(`#?${/pool=[^&]*/.exec(hash)[0]}`);
  expect(textsOf('.pool-notes').join()).toContain(ASSUMED);
});

it('takes no usage as checked that the text lacks', () => {
  open(linksOf(tableOf(['mirror-0', '  sda', '  sdb', 'mirror-1', '  sdc', '  sdd']) + END)[0].expand);
  press('remove a vdev?');
  expect(textsOf('.pool-feedback strong').join()).toMatch(/^Yes, if the pool is at most/);
});
