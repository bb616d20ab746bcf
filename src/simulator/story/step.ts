/**
 * Types for the steps of a story, the causal chain that explains a fault. Steps are plain data, used for both
 * terminal text and diagrams.
 */

import type { VdevState } from '../zfs/vdev/types.ts';

type NoDetails = Record<never, never>;

/**
 * User actions on machines, and their effects. `StoryStep.about` names the host, network or disk. A `feed` is a UPS,
 * `disk-well` ends a disk's I/O errors, and `typed` is a shell command.
 */
interface MachineSteps {
  'power-cut': NoDetails;
  reset: NoDetails;
  'watchdog-reset': NoDetails;
  'shut-down': NoDetails;
  'powered-on': NoDetails;
  booted: NoDetails;
  'cable-out': { readonly nic: string };
  'cable-in': { readonly nic: string };
  'switch-off': NoDetails;
  'switch-on': NoDetails;
  'feed-off': NoDetails;
  'feed-on': NoDetails;
  'path-cut': { readonly from: string; readonly to: string };
  'path-back': { readonly from: string; readonly to: string };
  partition: { readonly groups: readonly (readonly string[])[] };
  'paths-healed': NoDetails;
  'disk-out': NoDetails;
  'disk-in': NoDetails;
  'disk-errors': NoDetails;
  'disk-well': NoDetails;
  'unit-died': { readonly unit: string };
  'unit-stopped': { readonly unit: string };
  'unit-back': { readonly unit: string };
  typed: { readonly line: string };
}

/** Steps of corosync and the QDevice. `about` lists the affected hosts. */
interface QuorumSteps {
  'token-lost': NoDetails;
  'link-down': { readonly linkNumber: number; readonly bestLink: number };
  /** A new membership was formed without the failed nodes in `gone`. */
  'left-out': { readonly gone: readonly string[] };
  /** A new membership was formed after the nodes in `gone` left cleanly. */
  left: { readonly gone: readonly string[] };
  joined: NoDetails;
  /** Quorum was kept although members were lost. */
  'quorum-kept': { readonly votes: number; readonly quorum: number };
  'quorum-lost': { readonly votes: number; readonly quorum: number };
  'quorum-gained': { readonly votes: number; readonly quorum: number };
  'votes-expected': { readonly expected: number; readonly quorum: number };
  'device-vote-lost': { readonly votes: number; readonly quorum: number };
  'device-vote-back': { readonly votes: number; readonly quorum: number };
  /** pmxcfs has lost its connection to corosync, so `/etc/pve` is read-only. */
  'corosync-missed': NoDetails;
}

/**
 * Steps of the HA manager and the local resource managers (LRMs). `about` is the affected node. `lock-free` means
 * that the manager has acquired the lock of a fenced node.
 */
interface HaSteps {
  'new-manager': NoDetails;
  'node-unknown': NoDetails;
  fence: NoDetails;
  'lock-free': NoDetails;
  'lock-lost': NoDetails;
  /** An LRM has reacquired its own lock. */
  'lock-regained': NoDetails;
  'watchdog-expired': NoDetails;
  /** The program that must update the watchdog has exited. */
  'watchdog-orphaned': { readonly client: 'CRM' | 'LRM' | 'watchdog-mux' };
}

/** Steps of guests. `about` lists their VMIDs. `no-place` means that HA found no node for the recovery. */
interface GuestSteps {
  'guest-lost': NoDetails;
  'guest-stopped': NoDetails;
  'guest-shut-down': NoDetails;
  'guest-out-of-space': NoDetails;
  'guest-paused': NoDetails;
  'guest-resumed': NoDetails;
  recovered: { readonly from: string; readonly to: string };
  'no-place': NoDetails;
  'guest-starts': NoDetails;
  'guest-answers': NoDetails;
  /** The guest was migrated. `pauseMs` is the downtime of a live migration; 0 if the guest was not running. */
  'guest-moved': { readonly from: string; readonly pauseMs: number };
}

/** Steps of ZFS pools. `about` is the device. */
interface PoolSteps {
  'device-state': { readonly pool: string; readonly state: VdevState };
  'pool-suspended': { readonly pool: string };
  'pool-resumed': { readonly pool: string };
  'resilver-begins': { readonly pool: string };
  'resilver-ends': { readonly pool: string };
  /** A scrub found corrupt data and repaired it from another device. */
  'scrub-repaired': { readonly pool: string; readonly bytes: number };
}

interface StepMap extends MachineSteps, QuorumSteps, HaSteps, GuestSteps, PoolSteps {}
export type StepKind = keyof StepMap;
type StepTable = { readonly [K in StepKind]: { readonly kind: K } & StepMap[K] };
export type StepDetailsOf<K extends StepKind> = StepTable[K];
export type StepDetails = StepTable[StepKind];

/** The reason for a delay between two steps. */
export type WaitReason =
  | 'token'
  | 'consensus'
  | 'device-vote'
  | 'manager-round'
  | 'offline-delay'
  | 'lock-lifetime'
  | 'lrm-round'
  | 'boot'
  | 'watchdog'
  | 'watchdog-device';

/** A delay of `ms` before a step. `sinceMs` is its start in virtual time, if that is not the previous step. */
export interface Wait {
  readonly what: WaitReason;
  readonly ms: number;
  readonly sinceMs?: number;
}

export interface StoryStep {
  /** The `seq` of the underlying event. */
  readonly seq: number;
  /** When the step happened, in virtual time. */
  readonly atMs: number;
  /** The host on which the step happened, or that performed it. */
  readonly host?: string;
  readonly what: StepDetails;
  /** The affected hosts, guests or devices, depending on the kind of step. */
  readonly about: readonly string[];
  /** The step that caused this one; absent for an external action or fault. */
  readonly because?: StoryStep;
  readonly waitedFor?: Wait;
}

/** A step as derived from one event, before its cause is linked. */
export interface StepDraft {
  readonly what: StepDetails;
  readonly about: readonly string[];
  /**
   * The wait that preceded the step. `ms` defaults to the time since the previous step. A delay above `maxMs` must
   * have had other causes too, and is not reported.
   */
  readonly waitedFor?: {
    readonly what: WaitReason;
    readonly ms?: number;
    readonly sinceMs?: number;
    readonly maxMs?: number;
  };
}
