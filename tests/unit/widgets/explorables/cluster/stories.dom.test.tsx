/** What a reader finds out with the explorables about clusters. */
import { expect, it } from 'vitest';
import { HA_TIMEOUTS } from '#site/figures/worked/failover-plan.ts';
import CephExplorer from '#widgets/explorables/cluster/ceph/CephExplorer.tsx';
import FailoverExplorer from '#widgets/explorables/cluster/failover/FailoverExplorer.tsx';
import MigrationExplorer from '#widgets/explorables/cluster/migration/MigrationExplorer.tsx';
import QuorumExplorer from '#widgets/explorables/cluster/quorum/QuorumExplorer.tsx';
import ReplicationExplorer from '#widgets/explorables/cluster/replication/ReplicationExplorer.tsx';
import { press } from '../../../support/dom.ts';
import { expectLinkRestores, expectShown, open, shown, slide, tick } from '../widget-page.ts';
import { preparePage } from '../zfs/expand-pool/tool-page.ts';

preparePage();

it('a split cluster has no quorum until a QDevice breaks the tie', () => {
  open(<QuorumExplorer lang="en" preset="majority" />);
  press('Both sides');
  press('Cut link: PMX2 – PMX3');
  expectShown('Not quite. Answer: Neither side');
  expectShown('No group of nodes has the 3 votes that quorum needs.');
  tick('QDevice');
  tick('HA resources');
  press('Cut link: PMX1 – QDevice');
  press('Repair link: PMX1 – QDevice');
  expectShown('PMX3 and PMX4 have quorum. PMX1 and PMX2 are reset');
  expectLinkRestores();
});

it('a migration over a slow network ends only with throttling', () => {
  open(<MigrationExplorer lang="en" />);
  slide('Network', 'min');
  expectShown('The migration never ends');
  tick('Throttle the VM');
  slide('Progress', 'max');
  slide('Progress', -1);
  expectShown('VM paused');
  press('Play');
  expectShown('VM migrated');
  expectShown('QEMU throttles the VM');
  expectLinkRestores();
});

it('a short lock timeout lets the VM run twice', () => {
  open(<FailoverExplorer lang="en" preset="fencing" timeouts={HA_TIMEOUTS} bootS={40} />);
  expectShown('Ready to take over');
  press('1 minute');
  press('Cut off PMX1');
  expectShown('You guessed right.');
  slide('Lock timeout', 'min');
  expectShown('For 30 s, the VM runs twice and writes conflicting data');
  expectLinkRestores();
});

it('failed runs add to what replication loses', () => {
  open(<ReplicationExplorer lang="en" />);
  press('Crash PMX1 during a run');
  const withoutFailures = shown('.widget-happened');
  slide('Failed runs', 3);
  expect(shown('.widget-happened')).not.toBe(withoutFailures);
  slide('Crash at', 'max');
  expectShown('from 08:55:00, so the last 5 min of data are lost');
  expectLinkRestores();
});

it('a Ceph write is acknowledged after four steps, also with a fourth node', () => {
  open(<CephExplorer lang="en" preset="write" />);
  tick('Fourth node');
  press('Next');
  press('Next');
  press('Next');
  expect(shown()).not.toContain('VM 100: saved');
  press('Next');
  expectShown('VM 100: saved');
  expectLinkRestores();
});

it('min_size 2 keeps the data that min_size 1 loses', () => {
  open(<CephExplorer lang="en" preset="failure" />);
  press('Last copy fails');
  expectShown('8 PGs down');
  tick('min_size 1');
  expectShown('Ceph carries on with two copies');
  expectLinkRestores();
});
