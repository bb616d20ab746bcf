/** Moves guests to the pool planner's new pool on a working cluster, and checks what the planner says about it. */

import { h } from 'preact';
import { describe, expect, it } from 'vitest';
import { positionOf } from '#course/models/expand-pool/game.ts';
import { gameOfRequest, type PlanRequest } from '#course/models/expand-pool/plan-request.ts';
import { diskCatalogue } from '#course/models/pool-setup/design.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { PlanAnswer } from '#widgets/explorables/zfs/expand-pool/PlanAnswer.tsx';
import { htmlIn } from '../../../support/language.ts';
import { openShell } from '../../../support/shell.ts';
import { viewOf } from '../expand-pool/planned.ts';
import { WorkingCluster } from './cluster.ts';
import { copiedLines, MORE_PARITY, plannerSandboxStart } from './planner.ts';

const CREATE = copiedLines(viewOf(MORE_PARITY));
const ADD_STORAGE = 'pvesm add zfspool moved --pool tank2';
const MOVE_VM = 'qm disk move 100 scsi0 moved';
const MOVE_CONTAINER = 'pct move-volume 101 rootfs moved';
const REMOVE_SOURCE = 'qm set 100 --delete unused0';
const REPLICATE = 'sleep 180';

const sizes = [diskCatalogue.hdd4];

/** The target's cache could be taken from the old pool, and its special vdev needs `-f`. */
const WITH_HELPERS: PlanRequest = {
  ...MORE_PARITY,
  start: [...MORE_PARITY.start, { purpose: 'cache', kind: 'stripe', count: 1, sizes }],
  wanted: [
    ...MORE_PARITY.wanted,
    { purpose: 'special', kind: 'stripe', count: 1, sizes },
    { purpose: 'cache', kind: 'stripe', count: 1, sizes },
  ],
  free: [{ count: 7, sizes }],
};

function withNewStorage(ha: boolean): WorkingCluster {
  const cluster = new WorkingCluster(plannerSandboxStart(MORE_PARITY), ha);
  expect(openShell(cluster.run).paste('PMX2', ['zpool create tank2 mirror sdc sdd']).text).toBe('');
  expect(cluster.paste([...CREATE, ADD_STORAGE])).toBe('');
  return cluster;
}

function pageOf(request: PlanRequest, lang: (typeof LANGUAGES)[number] = 'en'): string {
  const view = { position: positionOf(gameOfRequest(request)) };
  return htmlIn(lang, h(PlanAnswer, { tool: { lang, named: String, view }, plan: viewOf(request) }));
}

describe.each([true, false])('moving to a new pool, HA: %s', (ha) => {
  it('a VM keeps running, and its source is replicated until it is removed', () => {
    const cluster = withNewStorage(ha);
    cluster.paste([MOVE_VM, REPLICATE]);
    expect(cluster.paste(['qm config 100'])).toMatch(/scsi0: moved:.*unused0: vmdata:/s);
    expect(cluster.paste(['cat /var/log/pve/replicate/100-0'])).toMatch(/volumes => moved:.*,vmdata:/);
    cluster.paste([REMOVE_SOURCE]);
    cluster.expectWorking();
    expect(cluster.paste(['ssh PMX2 zfs list -H -o name']).match(/.*vm-100.*/g)).toEqual([
      'tank2/vm-100-disk-0',
    ]);
  });

  it('a container has to be shut down', () => {
    const cluster = withNewStorage(ha);
    expect(cluster.paste([MOVE_CONTAINER])).toContain('cannot move volumes of a running container');
    cluster.paste(['pct shutdown 101', 'sleep 60', MOVE_CONTAINER, 'pct start 101', REPLICATE]);
    expect(cluster.paste(['pct config 101'])).toMatch(/rootfs: moved:.*unused0: vmdata:/s);
    cluster.paste(['pct set 101 --delete unused0']);
    cluster.expectWorking(['outage']);
  });
});

it('snapshots stay behind, and keep the source from being removed', () => {
  const cluster = withNewStorage(true);
  cluster.paste(['qm snapshot 100 before', MOVE_VM, REPLICATE]);
  expect(cluster.paste(['zfs list -H -t snapshot -o name']).match(/.*@before/g)).toEqual([
    'tank/vm-100-disk-0@before',
  ]);
  expect(cluster.paste([REMOVE_SOURCE])).toContain('still in use');
  cluster.paste(['qm delsnapshot 100 before', REMOVE_SOURCE]);
  expect(cluster.paste(['zfs list -H -o name'])).not.toContain('tank/vm-100');
});

it('replication fails if the target node lacks the new pool', () => {
  const cluster = new WorkingCluster(plannerSandboxStart(MORE_PARITY), true);
  cluster.paste([...CREATE, ADD_STORAGE, MOVE_VM, REPLICATE]);
  expect(cluster.paste(['cat /var/log/pve/replicate/100-0'])).toMatch(/cannot import 'tank2'/);
});

describe('the commands for the new pool', () => {
  const lines = copiedLines(viewOf(WITH_HELPERS));

  it('take no disk from the old one', () => {
    expect(lines).toEqual([
      'zpool create -o ashift=12 tank2 raidz2 sdf sdg sdh sdi sdj sdk &&',
      'zpool add --allow-replication-mismatch tank2 special sdl &&',
      'zpool add tank2 cache EXTRA1',
    ]);
  });

  it('overwrite no exported pool, although they mix redundancy', () => {
    const cluster = new WorkingCluster(plannerSandboxStart(WITH_HELPERS), true);
    expect(cluster.paste(['zpool create archive sdl && zpool export archive'])).toBe('');
    expect(cluster.paste(lines)).toMatch(/part of exported pool 'archive'/);
  });

  it('stop if one names a disk of the old pool', () => {
    const cluster = new WorkingCluster(plannerSandboxStart(WITH_HELPERS), true);
    expect(cluster.paste(lines.map((line) => line.replace('sdf', 'sda')))).toMatch(/is in use/);
    expect(cluster.paste(['zpool list -H -o name'])).toBe('tank\n');
    cluster.expectWorking();
  });

  it('come with a warning, which names the checks that they turn off', () => {
    expect(pageOf(MORE_PARITY)).toMatch(/These disks are erased(?!.*(?:turns off|With -f)).*zpool create/s);
    expect(pageOf(WITH_HELPERS)).toMatch(/These disks are erased.*turns off only.*zpool create/s);
  });

  it('are withheld if the target is smaller than the space in use', () => {
    const page = pageOf({ ...MORE_PARITY, wanted: [{ kind: 'mirror', count: 2, sizes }] });
    expect(page).toContain('The target is smaller than the space in use today.');
    expect(page).not.toContain('zpool create');
  });
});

it.each(LANGUAGES)('the planner leaves the move to the guide in %s', (lang) => {
  const page = pageOf(MORE_PARITY, lang);
  expect(page.match(/\b(zfs|zpool) [a-z]+/g)).toEqual(['zpool create']);
  expect(page).toContain(`href="${lang === 'en' ? '/en' : ''}/how-to/move-to-new-pool/"`);
  expect(page).toMatch(/RAIDZ.*8K/s);
});

it('a node’s pool can be created again on the same disks while its guests run on the other node', () => {
  const cluster = new WorkingCluster(plannerSandboxStart(MORE_PARITY), true);
  const migrate = (node: string): string[] => [
    `ha-manager migrate vm:100 ${node}`,
    `ha-manager relocate ct:101 ${node}`,
    REPLICATE,
  ];
  cluster.paste(migrate('PMX2'));
  expect(cluster.paste(['zpool destroy tank', 'zpool create tank mirror sda sdb mirror sdc sdd'])).toBe('');
  cluster.paste([REPLICATE, ...migrate('PMX1')]);
  cluster.expectWorking([], ['outage']);
});
