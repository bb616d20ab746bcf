/**
 * Implements the API endpoint that lists a guest's snapshots: `/nodes/{node}/qemu/{vmid}/snapshot` and its `lxc`
 * counterpart.
 */
import type { World } from '#simulator/cluster.ts';
import { guestConfigFile, guestDigest } from '#simulator/guests/config.ts';
import type { GuestConfig } from '#simulator/guests/config-text.ts';
import type { GuestFile } from '#simulator/pmxcfs/guests.ts';
import { fail } from '../pve-cli/errors.ts';
import { guestRow } from './guests.ts';
import type { ApiObject } from './schema.ts';

function rowOf(type: GuestFile['type'], name: string, snapshot: GuestConfig): ApiObject {
  const { description = '', parent, snaptime } = snapshot;
  return {
    description,
    name,
    ...(parent === undefined ? {} : { parent }),
    snaptime: Number(snaptime ?? 0),
    ...(type === 'qemu' ? { vmstate: snapshot.vmstate === undefined ? 0 : 1 } : {}),
  };
}

/** All snapshots of a guest, followed by the `current` entry. */
export function snapshotRows(
  world: World,
  host: string,
  type: GuestFile['type'],
  vmid: string,
): readonly ApiObject[] {
  const text = guestConfigFile(world, host, type, vmid);
  if (!text) {
    const directory = type === 'qemu' ? 'qemu-server' : 'lxc';
    return fail(`Configuration file 'nodes/${host}/${directory}/${vmid}.conf' does not exist`);
  }
  const { parent } = text.config;
  const now = {
    description: 'You are here!',
    digest: guestDigest(world, host, type, vmid),
    name: 'current',
    ...(parent === undefined ? {} : { parent }),
    running: guestRow(world, { node: host, type, vmid }).status === 'running' ? 1 : 0,
  };
  return [...Object.entries(text.snapshots).map(([name, snapshot]) => rowOf(type, name, snapshot)), now];
}
