/** Three file systems that fill up one after the other: on equal partitions, and as datasets of one pool. */

export const FILE_SYSTEMS = ['home', 'var', 'db'] as const;
export type FileSystem = (typeof FILE_SYSTEMS)[number];
export const TOTAL_BLOCKS = 24;
export const PARTITION_BLOCKS = TOTAL_BLOCKS / FILE_SYSTEMS.length;
export const VAR_QUOTA = 12;
export const DB_RESERVATION = 8;

export interface SpaceDemand extends Readonly<Record<FileSystem, number>> {
  readonly hasQuota: boolean;
  readonly hasReservation: boolean;
}

export type Stored = Readonly<Record<FileSystem, number>>;

/** Returns how many blocks each file system can store on its own partition. */
export function onPartitions(demand: SpaceDemand): Stored {
  const stored = (name: FileSystem) => Math.min(demand[name], PARTITION_BLOCKS);
  return { home: stored('home'), var: stored('var'), db: stored('db') };
}

/** Returns how many blocks each file system can store in the shared pool, given the quota and reservation. */
export function inPool(demand: SpaceDemand): Stored {
  const unreserved = TOTAL_BLOCKS - (demand.hasReservation ? DB_RESERVATION : 0);
  const home = Math.min(demand.home, unreserved);
  const logs = Math.min(demand.var, unreserved - home, demand.hasQuota ? VAR_QUOTA : TOTAL_BLOCKS);
  return { home, var: logs, db: Math.min(demand.db, TOTAL_BLOCKS - home - logs) };
}
