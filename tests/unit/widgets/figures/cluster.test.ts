/** The figures that introduce a cluster, beside the full simulator. */
import { expect, it } from 'vitest';
import { FIGURES } from '#widgets/figures/cluster/ClusterFigures.tsx';
import { openShell } from '../../support/shell.ts';
import { frameOf, restAfter, textsIn } from './frames.ts';

const NODES = ['PMX1', 'PMX2'];
const CREATE_SHOP = 'pvesm set local --content images; qm create 100 --scsi0 local:1';

const shownAfter = (view, ...actions) =>
  textsIn(frameOf(FIGURES[view], restAfter(FIGURES[view], ...actions)));
const countOf = (texts, wanted) => texts.filter((text) => text === wanted).length;
const nodesWith = (lab, line, wanted) => NODES.filter((node) => lab.run(node, line).text.includes(wanted));

it.each([
  ['empty-pair', []],
  ['pair', ['join']],
])('lists the shop in as many web interfaces as the simulated %s', (scenario, actions) => {
  const lab = openShell(scenario);
  lab.run('PMX1', CREATE_SHOP);
  const listing = nodesWith(lab, 'pvesh get /cluster/resources --type vm', 'qemu/100');
  expect(countOf(shownAfter('join', ...actions), 'VM\u00a0100')).toBe(listing.length);
});

it('shows a new user on the nodes that have her in the simulator', () => {
  const lab = openShell('pair');
  const holders = () => nodesWith(lab, 'cat /etc/pve/user.cfg', 'support').length;
  expect(countOf(shownAfter('configuration'), 'user')).toBe(holders());
  lab.run('PMX2', 'pveum user add support@pve');
  expect(countOf(shownAfter('configuration', 'add'), 'user')).toBe(holders());
});

it('leaves PMX2 with the settings and without the disk once PMX1 is off, as the simulator does', () => {
  const lab = openShell('pair');
  lab.run('PMX1', CREATE_SHOP);
  expect(nodesWith(lab, 'pvesm list local', 'vm-100-disk')).toEqual(['PMX1']);
  lab.fault({ kind: 'power-off', host: 'PMX1' });
  lab.advance(10_000);
  expect(lab.run('PMX2', 'cat /etc/pve/nodes/PMX1/qemu-server/100.conf').text).toContain('vm-100-disk');

  const texts = shownAfter('configuration', 'add', 'off');
  expect(countOf(texts, 'Settings')).toBe(NODES.length);
  expect(texts).toEqual(expect.arrayContaining(['closed', 'turned away', 'No disk', 'cannot start']));
});

it('shares the setting that names a new bridge, but not the bridge, as the simulator does', () => {
  const lab = openShell('pair');
  lab.run('PMX1', 'qm create 100');
  expect(shownAfter('bridge').join()).not.toContain('vmbr1');
  for (const line of ['auto vmbr1', 'iface vmbr1 inet manual', '  bridge-ports none'])
    lab.run('PMX1', `echo '${line}' >> /etc/network/interfaces`);
  lab.run('PMX1', 'qm set 100 --net0 virtio,bridge=vmbr1');
  const withSetting = nodesWith(lab, 'cat /etc/pve/nodes/PMX1/qemu-server/100.conf', 'vmbr1');
  expect(nodesWith(lab, 'cat /etc/network/interfaces', 'vmbr1')).toEqual(['PMX1']);
  lab.run('PMX1', 'mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/');
  expect(lab.run('PMX2', 'qm start 100').text).toContain("bridge 'vmbr1' does not exist");

  const texts = shownAfter('bridge', 'add');
  expect(countOf(texts, 'uses vmbr1')).toBe(withSetting.length);
  expect([countOf(texts, 'Bridge vmbr1'), countOf(texts, 'No vmbr1')]).toEqual([1, 1]);
});

it('shows one server, on and then off, in "one-server"', () => {
  const figure = FIGURES['one-server'];
  const frames = figure.stills.map((moment) => frameOf(figure, moment));
  expect(frames.map(textsIn)).toEqual([
    ['Customers', 'PMX1', 'Shop', 'open'],
    ['Customers are', 'turned away', 'PMX1', 'Shop', 'closed'],
  ]);
  expect(frames.map(({ result }) => result)).toEqual(['The shop is online.', 'The shop is offline.']);
});
