/**
 * Simulates root on ZFS. The host boots only if its root pool can be imported, but the simulator keeps the system's
 * files outside the pool.
 */
import type { Host } from '../../hardware/types.ts';
import { ESP_LIST, findEsps } from '../../os/disks/esp.ts';
import { putFile } from '../../os/files/put-file.ts';
import type { OsHost } from '../../os/types.ts';
import { createDataset } from '../dataset/create.ts';
import { compatibleFeatures, newFeatures } from '../features.ts';
import { configuredParameters } from '../parameters.ts';
import type { ZfsContext } from '../pool-state.ts';
import { datasetSpace } from '../space/dataset-space.ts';
import { ROOT_DATASET } from '../space/root-space.ts';
import type { ZfsHost } from '../types.ts';
import { importByGuid } from './cache-file.ts';
import { createPool } from './create.ts';

/** Creates `rpool` and its datasets on the disks that have a boot loader, as the Proxmox VE installer does. */
function install(ctx: ZfsContext, { name: host, disks }: Host, os: OsHost, { version }: ZfsHost): void {
  const devices = disks
    .filter((disk) => findEsps([disk]).length > 0)
    .map(({ byId }) => ({ path: `/dev/disk/by-id/${byId}-part3`, isWholeDisk: false }));
  const features = compatibleFeatures(version, 'off');
  const created = createPool(ctx, host, {
    name: 'rpool',
    vdevs: [{ purpose: 'normal', layout: { type: 'mirror' }, devices }],
    properties: { ashift: '12', bootfs: ROOT_DATASET },
    features: newFeatures(version, (feature) => features.has(feature)),
    rootProperties: { compression: 'on', relatime: 'on' },
  });
  if (!created.ok) throw new RangeError(`Cannot create the root pool of '${host}': ${created.refusal.rule}`);
  const { pool } = created;
  os.zfsRoot = { poolGuid: pool.guid, parameters: configuredParameters(ctx.world, host) };
  os.roomBytes = datasetSpace(pool, pool.name).available;
  for (const name of ['rpool/ROOT', ROOT_DATASET, 'rpool/data']) {
    createDataset(ctx, host, pool, {
      name,
      properties: name === ROOT_DATASET ? { mountpoint: '/' } : {},
      isLeftUnmounted: true,
    });
  }
  putFile(
    ctx,
    host,
    ESP_LIST,
    findEsps(disks)
      .map(({ uuid }) => `${uuid}\n`)
      .sort()
      .join(''),
  );
}

/** Imports the root pool at boot, as the initramfs does. On a scenario's first boot, creates it instead. */
export function openRootPool(ctx: ZfsContext, host: string): void {
  const { world } = ctx;
  const [machine, os, zfs] = [world.hardware.hosts[host], world.os[host], world.zfs[host]];
  if (!machine || machine.systemDisk || !os || os.bootProblem || !zfs) return;
  if (!os.zfsRoot) install(ctx, machine, os, zfs);
  else if (!importByGuid(ctx, host, os.zfsRoot.poolGuid)) os.bootProblem = 'no-root';
}
