/**
 * Finds a guest's ZFS disks on a host from what the host has stored. Unlike the programs, this needs neither power nor
 * a mounted `/etc/pve`.
 */
import type { World } from '../../../simulator/cluster.ts';
import { GUEST_PARSERS, guestPath } from '../../../simulator/guests/config.ts';
import { attachedDisks } from '../../../simulator/guests/disks.ts';
import { entryAt } from '../../../simulator/pmxcfs/database.ts';
import { guestsOf } from '../../../simulator/pmxcfs/guests.ts';
import { readStorages, STORAGE_CFG } from '../../../simulator/storage/config.ts';
import { storageOf } from '../../../simulator/storage/volume-id.ts';
import type { Dataset } from '../../../simulator/zfs/dataset-types.ts';

export function storedDisks(world: World, host: string, vmid: string): readonly Dataset[] {
  const database = world.pmxcfs.hosts[host]?.database;
  const guest = database && guestsOf(database).find((one) => one.vmid === vmid);
  if (!guest) return [];
  const textAt = (path: string): string => entryAt(database, path)?.content ?? '';
  const { config } = GUEST_PARSERS[guest.type](textAt(guestPath(guest.node, guest.type, vmid))).file;
  const storages = readStorages(textAt(STORAGE_CFG));
  const pools = Object.values(world.zfs[host]?.pools ?? {}).filter(({ state }) => state === 'active');
  return attachedDisks(config).flatMap(({ volume }) => {
    const storage = storages.find(({ id, type }) => type === 'zfspool' && id === storageOf(volume));
    const name = `${storage?.properties.pool}/${volume.replace(/^.*[:/]/, '')}`;
    return storage ? pools.flatMap(({ content }) => content.datasets[name] ?? []) : [];
  });
}
