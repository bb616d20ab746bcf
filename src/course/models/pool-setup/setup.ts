/** A pool and its free disks, as the pool tools pass them to each other. */
import type { Design } from './design.ts';

export interface PoolSetup extends Pick<Design, 'rack' | 'vdevs' | 'ashift'> {
  /** The percentage of the usable space that holds data. */
  readonly used: number;
}
