/** Works out which hot spares take over in a failure test, as the ZFS event daemon would. */

import { acceptsSize } from '#simulator/zfs/planner/space.ts';
import { isData } from '../pool-setup/purpose.ts';
import { fatalLoss } from './failure.ts';
import { type Pool, vdevOfDisk } from './pool.ts';

export interface Takeover {
  readonly spare: string;
  readonly disk: string;
}

/** Each failed disk of a data vdev gets the first spare that is large enough. Special and log vdevs get none. */
export function takeoversOf(pool: Pool, failed: readonly string[]): Takeover[] {
  if (fatalLoss(pool.vdevs, failed)) return [];
  const spares = pool.vdevs
    .flatMap(({ purpose, disks }) => (purpose === 'spare' ? disks : []))
    .filter(({ name }) => !failed.includes(name));
  return failed.flatMap((disk) => {
    const vdev = vdevOfDisk(pool, disk);
    const at = vdev && isData(vdev) ? spares.findIndex((spare) => acceptsSize(vdev, spare.sizeBytes)) : -1;
    return at < 0 ? [] : spares.splice(at, 1).map(({ name }) => ({ spare: name, disk }));
  });
}
