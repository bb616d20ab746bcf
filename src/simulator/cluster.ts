/** Combines the simulator's subsystems and defines `World`, the complete state of the simulated cluster. */
import { cephRoom } from './ceph/room.ts';
import type { CephWorld } from './ceph/types.ts';
import { guestsRoom } from './guests/room.ts';
import { haRoom } from './ha/live/room.ts';
import type { HaWorld } from './ha/live/types.ts';
import type { RoomFactory } from './kernel/types.ts';
import { migrationRoom } from './migration/room.ts';
import { osRoom } from './os/room.ts';
import { pmxcfsRoom } from './pmxcfs/room.ts';
import { quorumRoom } from './quorum/room.ts';
import { replicationRoom } from './replication/room.ts';
import { storageRoom } from './storage/room.ts';
import { tasksRoom } from './tasks/room.ts';
import { zfsRoom } from './zfs/room.ts';
import type { ZfsWorld } from './zfs/types.ts';

export interface World extends HaWorld, ZfsWorld, CephWorld {}

/** All subsystems, lowest layer first. Events are delivered in this order. */
export const clusterRooms: readonly RoomFactory<World>[] = [
  osRoom,
  zfsRoom,
  quorumRoom,
  pmxcfsRoom,
  cephRoom,
  tasksRoom,
  storageRoom,
  guestsRoom,
  replicationRoom,
  migrationRoom,
  haRoom,
];
