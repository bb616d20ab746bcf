/** Guest disks on NFS (`NFSPlugin`): a directory storage on the server, which every node mounts below `/mnt/pve`. */

import { storagesOf } from '../config.ts';
import { directoryDisks, stopWriting } from '../directory/disks.ts';
import { basePath, directoryPlugin, diskContentType, imageVolumes } from '../directory/volumes.ts';
import type { DiskPlugin, StorageContext, StoragePlugin } from '../plugin.ts';
import type { Storage, StorageWorld, Volume } from '../types.ts';
import { exportsAt, serverAt } from './server.ts';

/** The server's name, and the storage as a directory there. */
function onServer(world: StorageWorld, host: string, storage: Storage): [string, Storage] {
  const { server, export: path = '' } = storage.properties;
  const machine = serverAt(world, host, server);
  return [machine?.exports?.includes(path) ? machine.name : '', { ...storage, properties: { path } }];
}

/** The server's name, and the volume with the path that it has there. */
function fileOnServer(world: StorageWorld, host: string, volume: Volume): [string, Volume] {
  const storage = storagesOf(world, host).find(({ id }) => id === volume.storage);
  if (!storage) return ['', volume];
  const [server, exported] = onServer(world, host, storage);
  return [server, { ...volume, path: basePath(exported) + volume.path.slice(basePath(storage).length) }];
}

/** Runs an operation of the directory plugin on the server's file. */
function remote<Where extends StorageContext | StorageWorld, Rest extends unknown[], Result>(
  act: (where: Where, host: string, volume: Volume, ...rest: Rest) => Result,
): typeof act {
  return (where, host, volume, ...rest) => {
    const either: StorageContext | StorageWorld = where;
    return act(where, ...fileOnServer('world' in either ? either.world : either, host, volume), ...rest);
  };
}

/** Stops the NFS writes of a node that has gone down. The data written so far stays on the server. */
export function stopNfsWritesOfHost(ctx: StorageContext, host: string): void {
  for (const [server, { guestImages = {} }] of Object.entries(ctx.world.os)) {
    for (const [path, { client }] of Object.entries(guestImages))
      if (client === host) stopWriting(ctx, server, path);
  }
}

const disks: DiskPlugin = {
  ...directoryDisks,
  allocate: (ctx, host, storage, disk) =>
    directoryDisks.allocate(ctx, ...onServer(ctx.world, host, storage), disk),
  free: remote(directoryDisks.free),
  resize: remote(directoryDisks.resize),
  makeBase: remote(directoryDisks.makeBase),
  cloneBase: (_ctx, _host, { storage }) => ({
    ok: false,
    refusal: { rule: 'storage.type-not-simulated', what: 'linked clones', storage, type: 'nfs' },
  }),
  content: remote(directoryDisks.content),
  write: remote(directoryDisks.write),
  isFull: remote(directoryDisks.isFull),
  catchUp: remote(directoryDisks.catchUp),
  lastHeartbeatMs: remote(directoryDisks.lastHeartbeatMs),
  startWriting(ctx, host, volume, writer) {
    const [server, file] = fileOnServer(ctx.world, host, volume);
    directoryDisks.startWriting(ctx, server, file, writer);
    Object.assign(ctx.world.os[server]?.guestImages?.[file.path] ?? {}, { client: host });
  },
  stopWriting(ctx, host, volume) {
    const [server, { path }] = fileOnServer(ctx.world, host, volume);
    // After a migration, the writer is the guest on the other node.
    if (ctx.world.os[server]?.guestImages?.[path]?.client === host) stopWriting(ctx, server, path);
  },
};

export const nfs: StoragePlugin = {
  ...directoryPlugin,
  isShared: true,
  obstacle(world, host, { id, properties: { server, export: path = '' } }) {
    const exports = exportsAt(world, host, server);
    if (exports?.includes(path)) return undefined;
    const problem = exports
      ? `mount error: mount.nfs: access denied by server while mounting ${server}:${path}`
      : `storage '${id}' is not online`;
    return { warnings: [], problem };
  },
  space: (world, host, storage) => directoryPlugin.space(world, ...onServer(world, host, storage)),
  // Files other than guest disks are not simulated yet.
  volumes(world, host, storage) {
    const [server, exported] = onServer(world, host, storage);
    return imageVolumes(world, server, exported).map((volume) => ({
      ...volume,
      content: diskContentType(world, host, volume.vmid ?? ''),
      path: basePath(storage) + volume.path.slice(basePath(exported).length),
    }));
  },
  isStalled: (world, host, { properties }) => !exportsAt(world, host, properties.server),
  disks,
};
