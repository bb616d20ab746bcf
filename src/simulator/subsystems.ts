/**
 * Combines the simulator's subsystems and defines `World`, the complete state of the simulated cluster. Some of their
 * rules load on demand, so a step can throw `NotLoaded`.
 */

import { cephSubsystem } from './ceph/subsystem.ts';
import type { CephWorld } from './ceph/types.ts';
import { guestsSubsystem } from './guests/subsystem.ts';
import { haSubsystem } from './ha/live/subsystem.ts';
import type { HaWorld } from './ha/live/types.ts';
import type { SubsystemFactory } from './kernel/types.ts';
import { migrationSubsystem } from './migration/subsystem.ts';
import { osSubsystem } from './os/subsystem.ts';
import { pmxcfsSubsystem } from './pmxcfs/subsystem.ts';
import { quorumSubsystem } from './quorum/subsystem.ts';
import { replicationSubsystem } from './replication/subsystem.ts';
import { statusDaemonSubsystem } from './storage/status-daemon.ts';
import { storageSubsystem } from './storage/subsystem.ts';
import { tasksSubsystem } from './tasks/subsystem.ts';
import { zfsSubsystem } from './zfs/subsystem.ts';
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
  statusDaemonSubsystem,
  guestsSubsystem,
  replicationSubsystem,
  migrationSubsystem,
  haSubsystem,
];
