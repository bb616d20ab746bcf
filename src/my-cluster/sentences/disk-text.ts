/** Names the single disks that a risk concerns. */
import type { Cluster } from '../assumptions.ts';
import type { Guest, UnsharedDisk } from '../inventory.ts';
import { strayDisksOf } from '../risks/disks.ts';
import { distinct, indexCluster } from '../risks/finding.ts';
import type { Risk } from '../risks/risks.ts';
import { guestLabel, nameList } from './names.ts';
import type { ClusterTexts } from './texts.ts';

function kindOf({ key, isCloudInit }: UnsharedDisk) {
  if (isCloudInit) return 'cloudInit';
  if (key.startsWith('tpmstate')) return 'tpm';
  if (key.startsWith('efidisk')) return 'efi';
  return key.startsWith('mp') ? 'mountPoint' : 'disk';
}

export function diskLabel(text: ClusterTexts, guest: Guest, disk: UnsharedDisk): string {
  return text('disk.of', {
    disk: text(`disk.${kindOf(disk)}`, { key: disk.key }),
    guest: guestLabel(guest),
    storage: disk.storage,
  });
}

/** The disks that tie the guests to their nodes, and the storages to which stray disks belong. */
export function diskTexts(
  text: ClusterTexts,
  cluster: Cluster,
  { code }: Risk,
  guests: readonly Guest[],
): { disks: string; targets: string } {
  const lookup = indexCluster(cluster);
  const disksOf = (guest: Guest): readonly UnsharedDisk[] => {
    if (code === 'strayDisk') return strayDisksOf(lookup, guest)?.disks ?? [];
    if (code !== 'localStorage' && code !== 'noReplica') return [];
    const kind = code === 'noReplica' ? 'zfs' : 'local';
    return guest.unsharedDisks?.filter(({ storage }) => lookup.storages.get(storage)?.kind === kind) ?? [];
  };
  const labels = guests.flatMap((guest) => disksOf(guest).map((disk) => diskLabel(text, guest, disk)));
  const targets = code === 'strayDisk' ? guests.map((guest) => strayDisksOf(lookup, guest)?.target.id) : [];
  return { disks: nameList(text, labels), targets: nameList(text, distinct(targets)) };
}
