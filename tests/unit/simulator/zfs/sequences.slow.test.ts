/**
 * Applies random operation sequences to a pool: an accepted operation keeps it consistent, a refused one leaves it
 * unchanged.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { randomContent } from '#simulator/os/files/content.ts';
import { cloneSnapshot } from '#simulator/zfs/dataset/clone.ts';
import { createDataset } from '#simulator/zfs/dataset/create.ts';
import { destroyDataset, destroySnapshots } from '#simulator/zfs/dataset/destroy.ts';
import { zfsFileSystem } from '#simulator/zfs/dataset/file-system.ts';
import { mountDataset } from '#simulator/zfs/dataset/mount.ts';
import { promoteClone } from '#simulator/zfs/dataset/promote.ts';
import { rollBack, takeSnapshots } from '#simulator/zfs/dataset/snapshot.ts';
import { discardCheckpoint, takeCheckpoint } from '#simulator/zfs/pool/checkpoint.ts';
import { clearErrors } from '#simulator/zfs/pool/clear.ts';
import { detachDevice } from '#simulator/zfs/pool/detach.ts';
import { bringOnline, forceFault, takeOffline } from '#simulator/zfs/pool/device-states.ts';
import { cancelRemoval } from '#simulator/zfs/pool/removal.ts';
import { removeDevice } from '#simulator/zfs/pool/remove.ts';
import { startScrub } from '#simulator/zfs/scan.ts';
import { syncPool } from '#simulator/zfs/txg.ts';
import { testSeed } from '../../../seed.ts';
import { HOST, ZfsTestHost } from './pool/test-host.ts';
import { poolViolations } from './pool-invariants.ts';

const SEQUENCES = 10_000;
/** Number of sequences that reuse one test host, each with a new pool. */
const SEQUENCES_PER_HOST = 50;

/** Six disks of 10 GiB, two of another size. */
const DISKS = ['sdu', 'sdv', 'sdw', 'sdx', 'sdy', 'sdz', 'sda', 'sdm'];
const LAYOUTS = ['sdu', 'sdu sdv', 'mirror sdu sdv', 'mirror sdu sdv mirror sdw sdx', 'raidz1 sdu sdv sdw'];
const ADDED = [
  'sdy',
  'mirror sdw sdx',
  'mirror sdy sdz',
  'log sdy',
  'cache sdz',
  'spare sdy',
  'special mirror sdy sdz',
];
const VDEVS = ['mirror-0', 'mirror-1', 'raidz1-0', ...DISKS];
const MIB = 2 ** 20;

type Fixture = ZfsTestHost;
type Outcome = { readonly ok: boolean };
/** One operation on the pool. `pick` chooses its operands. */
type Step = (fixture: Fixture, pick: (from: readonly string[]) => string) => Outcome | undefined;

const done: Outcome = { ok: true };

function tankNames(fixture: Fixture): readonly string[] {
  return Object.keys(fixture.pool.content.datasets);
}

function snapshotNames(fixture: Fixture): readonly string[] {
  return Object.entries(fixture.pool.content.datasets).flatMap(([name, { snapshots }]) =>
    snapshots.map((snapshot) => `${name}@${snapshot.name}`),
  );
}

function write(fixture: Fixture, name: string, seed: number): Outcome {
  return fixture.do((ctx) => {
    mountDataset(ctx, HOST, fixture.pool, name);
    return zfsFileSystem.write(
      ctx,
      HOST,
      `/${name}/f${seed % 3}`,
      randomContent(seed, 0, (seed % 5) * MIB),
      false,
    );
  });
}

const STEPS: Readonly<Record<string, Step>> = {
  add: (fixture, pick) => fixture.add(pick(ADDED)),
  attach: (fixture, pick) => fixture.attach(pick(VDEVS), pick(DISKS)),
  replace: (fixture, pick) => fixture.replace(pick(DISKS), pick(DISKS)),
  detach: (fixture, pick) => fixture.do((ctx) => detachDevice(ctx, HOST, fixture.pool, pick(DISKS))),
  remove: (fixture, pick) => fixture.do((ctx) => removeDevice(ctx, HOST, fixture.pool, pick(VDEVS))),
  'remove -s': (fixture) => fixture.do((ctx) => cancelRemoval(ctx, HOST, fixture.pool)),
  offline: (fixture, pick) => fixture.do((ctx) => takeOffline(ctx, HOST, fixture.pool, pick(DISKS), false)),
  'offline -f': (fixture, pick) => fixture.do((ctx) => forceFault(ctx, HOST, fixture.pool, pick(DISKS))),
  online: (fixture, pick) => fixture.do((ctx) => bringOnline(ctx, HOST, fixture.pool, pick(DISKS), false)),
  clear: (fixture) => fixture.do((ctx) => clearErrors(ctx, HOST, fixture.pool)),
  scrub: (fixture) => fixture.do((ctx) => startScrub(ctx, HOST, fixture.pool)),
  checkpoint: (fixture) => fixture.do((ctx) => takeCheckpoint(ctx, fixture.pool)),
  'checkpoint -d': (fixture) => fixture.do((ctx) => discardCheckpoint(ctx, fixture.pool)),
  pull: (fixture, pick) => {
    fixture.pull(pick(DISKS));
    return undefined;
  },
  plug: (fixture, pick) => {
    fixture.plug(pick(DISKS));
    return undefined;
  },
  wait: (fixture, pick) => {
    fixture.wait(Number(pick(['100', '3000', '60000'])));
    return undefined;
  },
  sync: (fixture) => {
    fixture.do((ctx) => syncPool(ctx, fixture.pool));
    return undefined;
  },
  write: (fixture, pick) =>
    write(fixture, pick(tankNames(fixture)), Number(pick(['1', '4', '7', '8', '13']))),
  create: (fixture, pick) =>
    fixture.do((ctx) =>
      createDataset(ctx, HOST, fixture.pool, {
        name: `${pick(tankNames(fixture))}/${pick(['a', 'b'])}`,
        properties: {},
      }),
    ),
  snapshot: (fixture, pick) =>
    fixture.do((ctx) =>
      takeSnapshots(ctx, HOST, fixture.pool, [`${pick(tankNames(fixture))}@${pick(['1', '2'])}`]),
    ),
  clone: (fixture, pick) => {
    const names = snapshotNames(fixture);
    if (names.length === 0) return undefined;
    return fixture.do((ctx) =>
      cloneSnapshot(ctx, HOST, fixture.pool, pick(names), `tank/${pick(['c', 'd'])}`, {}),
    );
  },
  promote: (fixture, pick) => {
    const names = tankNames(fixture).filter(
      (name) => fixture.pool.content.datasets[name]?.origin !== undefined,
    );
    if (names.length === 0) return undefined;
    return fixture.do((ctx) => promoteClone(ctx, HOST, fixture.pool, pick(names)));
  },
  rollback: (fixture, pick) => {
    const names = snapshotNames(fixture);
    if (names.length === 0) return undefined;
    return fixture.do((ctx) => rollBack(ctx, HOST, fixture.pool, pick(names), true));
  },
  destroy: (fixture, pick) => {
    const names = tankNames(fixture).filter((name) => name !== 'tank');
    if (names.length === 0) return undefined;
    return fixture.do((ctx) => destroyDataset(ctx, HOST, fixture.pool, pick(names), 'clones'));
  },
  'destroy @': (fixture, pick) => {
    const names = snapshotNames(fixture);
    if (names.length === 0) return undefined;
    return fixture.do((ctx) =>
      destroySnapshots(ctx, HOST, fixture.pool, [pick(names)], { isDeferred: false, withClones: false }),
    );
  },
};

const sequence = fc.record({
  layout: fc.constantFrom(...LAYOUTS),
  steps: fc.array(
    fc.record({ name: fc.constantFrom(...Object.keys(STEPS)), picks: fc.tuple(fc.nat(999), fc.nat(999)) }),
    { minLength: 2, maxLength: 7 },
  ),
});

type Sequence = typeof sequence extends fc.Arbitrary<infer T> ? T : never;

/** Returns the state of a pool that an administrator sees, without the current transaction group. */
function visibleState({ pool, tree }: Fixture): object {
  const { properties, features, spares, caches, scan, removal, expansion, checkpoint, content } = pool;
  const datasets = Object.entries(content.datasets).map(([name, { properties: own, head, snapshots }]) => {
    const files = Object.entries(head.objects).map(([path, { content: text, mode }]) => [path, text, mode]);
    return [name, own, files, snapshots.map(({ name: short, createTxg }) => [short, createTxg])];
  });
  return structuredClone({
    tree,
    properties,
    features,
    spares,
    caches,
    scan,
    removal,
    expansion,
    hasCheckpoint: checkpoint !== undefined,
    datasets,
  });
}

function play(fixture: Fixture, { layout, steps }: Sequence): void {
  fixture.reset();
  for (const disk of DISKS) fixture.plug(disk);
  fixture.wait(1000);
  const created = fixture.create(layout);
  if (!created.ok) throw new Error(`${layout}: ${created.refusal.rule}`);
  const told: string[] = [layout];
  for (const { name, picks } of steps) {
    let at = 0;
    const pick = (from: readonly string[]) => from[(picks[at++] ?? 0) % from.length] ?? '';
    const before = visibleState(fixture);
    const outcome = STEPS[name]?.(fixture, pick) ?? done;
    told.push(`${name}${outcome.ok ? '' : ' (refused)'}`);
    // `zpool clear` reopens the devices, and so notices a missing one, before it fails to resume a pool.
    const reopened = name === 'clear' && fixture.pool.isSuspended ? { tree: fixture.tree } : {};
    if (!outcome.ok) expect(visibleState(fixture), told.join(', ')).toEqual({ ...before, ...reopened });
    expect(poolViolations(fixture.pool), told.join(', ')).toEqual([]);
  }
}

it(`${SEQUENCES} sequences of commands lead to no impossible state`, async () => {
  let fixture = new ZfsTestHost();
  let played = 0;
  await fc.assert(
    fc.property(sequence, (one) => {
      if (played++ % SEQUENCES_PER_HOST === 0) fixture = new ZfsTestHost();
      play(fixture, one);
    }),
    { numRuns: SEQUENCES, seed: testSeed(20_221_128) },
  );
});
