/**
 * The course's two-node cluster with a QDevice and one replicated HA guest, built without the shell so that the
 * landing page stays small.
 */

import { createWorld } from '../boot.ts';
import { createEngine } from '../kernel/engine.ts';
import { cloneWorld, Simulation } from '../kernel/simulation.ts';
import type { Context, Subsystem } from '../kernel/types.ts';
import { customClusterSpec } from '../scenarios/custom-cluster.ts';
import { allocateVolume } from '../storage/allocate.ts';
import { clusterSubsystems, type World } from '../subsystems.ts';
import '../transfer-rules.ts';
import { newFeatures } from '../zfs/features.ts';
import { createPool } from '../zfs/pool/create.ts';

const SEED = 1;
const DISK_GIB = 32;
/**
 * The virtual time at which the run begins: two minutes after the replication at minute five, so that there is data
 * to lose.
 */
const READY_AT_MS = 420_000;

const PVE_FILES = {
  'storage.cfg': 'zfspool: vmdata\n\tpool tank\n\tcontent images,rootdir\n\tsparse 1\n',
  'nodes/PMX1/qemu-server/100.conf': `boot: order=scsi0\nmemory: 4096\nname: web\nostype: l26\nscsi0: vmdata:vm-100-disk-0,size=${DISK_GIB}G\n`,
  'replication.cfg': 'local: 100-0\n\ttarget PMX2\n\tschedule */5\n\tsource PMX1\n',
  'ha/resources.cfg': 'vm: 100\n\tstate started\n',
};

function createStorage(ctx: Context<World>, host: string): void {
  const zfs = ctx.world.zfs[host];
  if (!zfs) return;
  const devices = ['/dev/sda', '/dev/sdb'].map((path) => ({ path, isWholeDisk: true }));
  const pool = createPool(ctx, host, {
    name: 'tank',
    vdevs: [{ purpose: 'normal', layout: { type: 'mirror' }, devices }],
    properties: { ashift: '12' },
    features: newFeatures(zfs.version, () => true),
    rootProperties: {},
  });
  const result =
    pool.ok && host === 'PMX1'
      ? allocateVolume(ctx, host, {
          storage: 'vmdata',
          vmid: '100',
          format: 'raw',
          sizeBytes: DISK_GIB * 2 ** 30,
        })
      : pool;
  if (!result.ok) throw new Error(`Cannot set up the storage of ${host}: ${JSON.stringify(result)}`);
}

/** Creates the storage. This subsystem is registered for the first boot only. */
const installer: Subsystem<World> = {
  name: 'installer',
  listeners: { 'os.booted': (ctx, { host = '' }) => createStorage(ctx, host) },
};

function buildWorld(): World {
  const spec = customClusterSpec({ nodes: 2, topology: 'qdevice', ceph: 'none' });
  const world = createWorld({ ...spec, pveFiles: PVE_FILES, runningForMs: 0 }, SEED);
  createEngine(world, [...clusterSubsystems.map((create) => create()), installer]).runUntil(READY_AT_MS);
  return world;
}

export function startDualNode(): Simulation<World> {
  return new Simulation({
    start: buildWorld,
    subsystems: clusterSubsystems,
    clone: (world) => cloneWorld(world, ['events']),
  });
}
