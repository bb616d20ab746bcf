/** Remove on a storage's VM Disks and CT Volumes pages. A table row's id is the volume's id. */
import { findGuest } from '#simulator/guests/config.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { isShared } from '#simulator/storage/plugins.ts';
import { ownerOf, storageOf } from '#simulator/storage/volume-id.ts';
import { type Action, type Context, confirmIdField } from '../../action.ts';
import { commandLine } from '../../command-line.ts';

/** On ZFS, the two commands do the same. */
const COMMAND = /^pvesm free (\S+:\S+)$|^zfs destroy -r (\S+)\/([\w-]+)$/;

/** Whether the volume's guest exists and can reach it. A replica on another node is not protected. */
function isProtected(world: Context['world'], node: string, volume: string): boolean {
  const isOnAll = storagesOf(world, node).some((one) => one.id === storageOf(volume) && isShared(one));
  const guest = findGuest(world, node, ownerOf(volume) ?? '');
  return guest !== undefined && (isOnAll || guest.node === node);
}

export const removeVolume: Action = {
  id: 'volume.remove',
  label: 'remove',
  needsRow: true,
  form({ world, node, text, row = '' }) {
    const vmid = ownerOf(row) ?? '';
    const form = { title: text('volume.destroy', { volume: row }), submit: text('remove') };
    return isProtected(world, node, row)
      ? { ...form, fields: [], notes: [{ mark: 'error', text: text('volume.hasGuest', { vmid }) }] }
      : { ...form, fields: [confirmIdField(text, vmid)] };
  },
  request: ({ node, row = '' }) => ({ host: node, line: commandLine(['pvesm', 'free', row]) }),
  recognize({ host, words }, world) {
    const [, named, pool, name] = COMMAND.exec(words.join(' ')) ?? [];
    const storage = pool && storagesOf(world, host).find(({ properties }) => properties.pool === pool);
    const row = named ?? (storage ? `${storage.id}:${name}` : '');
    const confirm = ownerOf(row);
    if (!confirm || isProtected(world, host, row)) return undefined;
    const resource = `storage/${host}/${storageOf(row)}`;
    const page = row.includes('vol-') ? 'ct-volumes' : 'vm-disks';
    return [{ host, resource, page, row, action: 'volume.remove', values: { confirm } }];
  },
};
