/** Plays the last of the six points for switching a node off, on a cluster whose rule prefers that node. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { pageFile } from '#site/how-to/files.ts';
import { openShell } from '../../support/shell.ts';
import { GUESTS, HaCluster } from './cluster.ts';

const optionIn = (slug, lang) =>
  /^\*\*6\. .*`(--failback \d)`/m.exec(readFileSync(pageFile(slug, lang), 'utf8'))?.[1];

it.each(['replace-data-disk', 'replace-boot-disk'])('%s names the option in both languages', (slug) => {
  expect([optionIn(slug, 'de'), optionIn(slug, 'en')]).toEqual(['--failback 0', '--failback 0']);
});

it.each([
  { advice: 'without', option: '', node: 'PMX1' },
  { advice: 'with', option: optionIn('replace-data-disk', 'en'), node: 'PMX2' },
])('$advice the option, a guest that is handed back ends on $node', ({ option, node }) => {
  const cluster = new HaCluster({ guests: [GUESTS[0]] });
  cluster.type('PMX1', 'ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1');
  cluster.type('PMX1', 'ha-manager set vm:100 --state ignored');
  cluster.wait(30);
  cluster.type('PMX1', 'qm migrate 100 PMX2 --online --with-local-disks');
  openShell(cluster.run).play('PMX1# poweroff\n@ advance 3m\n@ fault power-on PMX1\n@ advance 4m');
  cluster.type('PMX2', `ha-manager set vm:100 ${option} --state started`);
  cluster.wait(300);
  expect(cluster.running()).toEqual([`100 on ${node}`]);
});
