/** Widens a RAIDZ in a pool that was created before OpenZFS 2.3, and so lacks the feature `raidz_expansion`. */
import { describe, expect, it } from 'vitest';
import { capacityViewOf } from '#course/models/capacity-calculator/model.ts';
import { moveCommand } from '#course/models/capacity-calculator/move-command.ts';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { puzzles } from '#course/models/expand-pool/plan-request.ts';
import type { Design } from '#course/models/pool-setup/design.ts';
import { viewOf } from '../expand-pool/planned.ts';
import { SOLUTIONS, scriptOf } from '../expand-pool/solutions.ts';
import { WorkingCluster } from './cluster.ts';
import { copiedLines, plannerSandboxStart } from './planner.ts';

const PLAN = copiedLines(viewOf(puzzles.expand));
const [, WIDENED, WAY] = SOLUTIONS.find(([name]) => name === 'the way widen');

function clusterWith(feature: 'disabled' | 'enabled'): WorkingCluster {
  const lines = [`zpool create -o ashift=12 -o feature@raidz_expansion=${feature} tank raidz1 sda sdb sdc`];
  return new WorkingCluster({ ...plannerSandboxStart(puzzles.expand), lines }, true);
}

function calculatorLines(): string[] {
  const design: Design = {
    ...presetDesigns['six-raidz2'],
    vdevs: [{ layout: { type: 'raidz', parity: 1 }, disks: [0, 1, 2] }],
  };
  const view = capacityViewOf(design);
  const moves = view.kind === 'result' ? view.moves : [];
  return moves.filter(({ kind }) => kind === 'attach').map((move) => moveCommand(design, move, 'NEW'));
}

function expectWidth(cluster: WorkingCluster, disks: number): void {
  expect(cluster.paste(['zpool wait tank', 'zpool status tank']).match(/^\t {4}sd/gm)).toHaveLength(disks);
  cluster.expectWorking();
}

describe.each(['disabled', 'enabled'] as const)('with the feature %s', (feature) => {
  it.each([
    ['planner', PLAN, 5],
    ['way to more space', WAY, 4],
    ['move made by hand', scriptOf(WIDENED), 4],
    ['capacity calculator', calculatorLines(), 4],
  ])('the commands of the %s widen the RAIDZ', (_, lines, disks) => {
    const cluster = clusterWith(feature);
    expect(cluster.paste(lines)).toBe('');
    expectWidth(cluster, disks);
  });
});

describe('after a refused attach', () => {
  const LIST = 'lsblk -o NAME,FSTYPE /dev/sdd';

  function refused(): WorkingCluster {
    const cluster = clusterWith('disabled');
    expect(cluster.paste(['zpool attach -w tank raidz1-0 sdd'])).toBe(
      'cannot attach sdd to raidz1-0: raidz_expansion feature must be enabled in order to attach a device to raidz\n',
    );
    return cluster;
  }

  it('the disk has two partitions without a file system, and the plan still works', () => {
    const cluster = refused();
    expect(cluster.paste([LIST])).toMatch(/\nsdd *\n├─sdd1 *\n└─sdd9 *\n$/);
    expect(cluster.paste(PLAN)).toBe('');
    expectWidth(cluster, 5);
  });

  it('wiping the disk passes the check of the guide to growing a pool', () => {
    const cluster = refused();
    cluster.paste(['wipefs -a /dev/sdd1 /dev/sdd9 /dev/sdd']);
    expect(cluster.paste([LIST])).toMatch(/\nsdd *\n$/);
    expect(cluster.paste(PLAN)).toBe('');
    expectWidth(cluster, 5);
  });
});
