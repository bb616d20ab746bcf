/** What a story of a fault is made of: plain data, for the terminal's sentences and for drawings alike. */

import type { VdevState } from '../zfs/vdev/types.ts';

type Nothing = Record<never, never>;

/** What people do to machines, and what becomes of them. `about`: the host, the network's name or the disk. */
interface MachineSteps {
  'power-cut': Nothing;
  reset: Nothing;
  'watchdog-reset': Nothing;
  'shut-down': Nothing;
  'powered-on': Nothing;
  booted: Nothing;
  'cable-out': { readonly nic: string };
  'cable-in': { readonly nic: string };
  'switch-off': Nothing;
  'switch-on': Nothing;
  'feed-off': Nothing;
  'feed-on': Nothing;
  'path-cut': { readonly from: string; readonly to: string };
  'path-back': { readonly from: string; readonly to: string };
  partition: { readonly groups: readonly (readonly string[])[] };
  'paths-healed': Nothing;
  'disk-out': Nothing;
  'disk-in': Nothing;
  'disk-errors': Nothing;
  'disk-well': Nothing;
  'unit-died': { readonly unit: string };
  'unit-stopped': { readonly unit: string };
  'unit-back': { readonly unit: string };
  typed: { readonly line: string };
}

/** What corosync and the QDevice find out. `about`: the hosts it is true for. */
interface QuorumSteps {
  'token-lost': Nothing;
  'link-down': { readonly linkNumber: number; readonly bestLink: number };
  /** They agree on a membership without those who are `gone`. */
  'left-out': { readonly gone: readonly string[] };
  /** The same after a goodbye. */
  left: { readonly gone: readonly string[] };
  joined: Nothing;
  /** With fewer members than before. */
  'quorum-kept': { readonly votes: number; readonly quorum: number };
  'quorum-lost': { readonly votes: number; readonly quorum: number };
  'quorum-gained': { readonly votes: number; readonly quorum: number };
  'votes-expected': { readonly expected: number; readonly quorum: number };
  'device-vote-lost': { readonly votes: number; readonly quorum: number };
  'device-vote-back': { readonly votes: number; readonly quorum: number };
  /** The cluster file system has no corosync to ask: `/etc/pve` is as without quorum. */
  'corosync-missed': Nothing;
}

/** What the HA manager and the local resource managers do. `about`: the node it is done to. */
interface HaSteps {
  'new-manager': Nothing;
  'node-unknown': Nothing;
  fence: Nothing;
  'lock-free': Nothing;
  'lock-lost': Nothing;
  /** Its own, which it had lost. */
  'lock-regained': Nothing;
  'watchdog-expired': Nothing;
  /** The program that has to feed it is gone. */
  'watchdog-orphaned': { readonly client: 'CRM' | 'LRM' | 'watchdog-mux' };
}

/** What becomes of guests. `about`: their numbers. */
interface GuestSteps {
  'guest-lost': Nothing;
  'guest-stopped': Nothing;
  'guest-shut-down': Nothing;
  'guest-paused': Nothing;
  'guest-resumed': Nothing;
  recovered: { readonly from: string; readonly to: string };
  'no-place': Nothing;
  'guest-starts': Nothing;
  'guest-answers': Nothing;
  /** `pauseMs`: how long it stood still; 0 for one that did not run. */
  'guest-moved': { readonly from: string; readonly pauseMs: number };
}

/** What becomes of pools. `about`: the device. */
interface PoolSteps {
  'device-state': { readonly pool: string; readonly state: VdevState };
  'pool-suspended': { readonly pool: string };
  'pool-resumed': { readonly pool: string };
  'resilver-begins': { readonly pool: string };
  'resilver-ends': { readonly pool: string };
  /** A scrub found wrong data and had the right one from another device. */
  'scrub-repaired': { readonly pool: string; readonly bytes: number };
}

interface StepMap extends MachineSteps, QuorumSteps, HaSteps, GuestSteps, PoolSteps {}
export type StepKind = keyof StepMap;
type StepTable = { readonly [K in StepKind]: { readonly kind: K } & StepMap[K] };
export type WhatOf<K extends StepKind> = StepTable[K];
export type What = StepTable[StepKind];

/** Why something did not happen at once. */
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

/** `ms`: how long. `sinceMs`: the virtual moment from which it counted, where that is not the step before. */
export interface Wait {
  readonly what: WaitReason;
  readonly ms: number;
  readonly sinceMs?: number;
}

export interface Step {
  /** Number of the event that told of it. */
  readonly seq: number;
  /** Virtual milliseconds. */
  readonly atMs: number;
  /** The host on which it happened or that did it. */
  readonly host?: string;
  readonly what: What;
  /** Whom it happened to: hosts, guests or devices, by the kind. */
  readonly about: readonly string[];
  /** The step that led to it; absent for what came from outside. */
  readonly because?: Step;
  readonly waitedFor?: Wait;
}

/** A step before it is known what led to it. */
export interface Reading {
  readonly what: What;
  readonly about: readonly string[];
  /** `ms` absent: since the step before. `maxMs`: it was for something else too when that is longer ago. */
  readonly waitedFor?: {
    readonly what: WaitReason;
    readonly ms?: number;
    readonly sinceMs?: number;
    readonly maxMs?: number;
  };
}
