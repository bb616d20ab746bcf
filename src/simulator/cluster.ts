/** Combines the simulator's subsystems and defines `World`, the complete state of the simulated cluster. */
import { cephSubsystem } from './ceph/room.ts';
import type { CephWorld } from './ceph/types.ts';
import { guestsSubsystem } from './guests/room.ts';
import { haSubsystem } from './ha/live/room.ts';
import type { HaWorld } from './ha/live/types.ts';
import type { SubsystemFactory } from './kernel/types.ts';
import { migrationSubsystem } from './migration/room.ts';
import { osSubsystem } from './os/room.ts';
import { pmxcfsSubsystem } from './pmxcfs/room.ts';
import { quorumSubsystem } from './quorum/room.ts';
import { replicationSubsystem } from './replication/room.ts';
import { storageSubsystem } from './storage/room.ts';
import { tasksSubsystem } from './tasks/room.ts';
import { zfsSubsystem } from './zfs/room.ts';
import type { ZfsWorld } from './zfs/types.ts';

export interface World extends HaWorld, ZfsWorld, CephWorld {}

/** All subsystems, lowest layer first. Events are delivered in this order. */
export const clusterSubsystems: readonly SubsystemFactory<World>[] = [
  osSubsystem,
  zfsSubsystem,
  quorumSubsystem,
  pmxcfsSubsystem,
  cephSubsystem,
  tasksSubsystem,
  storageSubsystem,
  guestsSubsystem,
  replicationSubsystem,
  migrationSubsystem,
  haSubsystem,
];
