/**
 * Corosync's timeouts and delays. The formulas are from corosync.conf(5); the ranges were measured on corosync 3.1.7
 * with one to five nodes.
 */
import type { CorosyncConfig } from './types.ts';

const TOKEN_DEFAULT_MS = 3000;
const TOKEN_COEFFICIENT_DEFAULT_MS = 650;
const BASE_NODE_COUNT = 2;

type Timeouts = Pick<CorosyncConfig, 'tokenMs' | 'tokenCoefficientMs' | 'consensusMs'> & {
  readonly nodes: readonly unknown[];
};

/** A range in milliseconds from which a delay is drawn. */
export type DelayRange = readonly [minMs: number, maxMs: number];

/** Milliseconds without a token after which a member counts as failed: grows with each node beyond two. */
export function tokenMs(config: Timeouts): number {
  const base = config.tokenMs ?? TOKEN_DEFAULT_MS;
  const perNode = config.tokenCoefficientMs ?? TOKEN_COEFFICIENT_DEFAULT_MS;
  return base + Math.max(0, config.nodes.length - BASE_NODE_COUNT) * perNode;
}

/** The consensus timeout, after which a membership is formed without the unresponsive nodes. */
export function consensusMs(config: Timeouts): number {
  return config.consensusMs ?? Math.round(tokenMs(config) * 1.2);
}

/** Milliseconds without a token after which corosync warns: by default three quarters of the token time. */
export function tokenWarningMs(config: CorosyncConfig): number {
  return Math.floor((tokenMs(config) * (config.tokenWarningPercent ?? 75)) / 100);
}

/** The time between a node last seeing the token and the failure. */
export const TOKEN_AGE: DelayRange = [100, 300];

/**
 * The time from process start until corosync is ready: reading the configuration, loading services and starting knet.
 */
export const START_UP_DELAY: DelayRange = [350, 480];

/** The time until knet marks the link to a crashed peer as down: the next ping gets "port unreachable". */
export function linkCrashDelay(config: CorosyncConfig): DelayRange {
  return [Math.round(tokenMs(config) * 0.03), Math.round(tokenMs(config) * 0.3)];
}

/** The link-down delay in the gather phase, in which a join message gets "port unreachable" every 50 ms. */
export const LINK_DOWN_WHILE_GATHERING: DelayRange = [20, 100];

/** The link-down delay after the peer has shut down cleanly. */
export const LINK_DOWN_AFTER_LEAVE: DelayRange = [810, 1700];

/** The link-down delay when packets are dropped. knet's ping interval depends on the token timeout. */
export function linkCutDelay(config: CorosyncConfig): DelayRange {
  return [Math.round(tokenMs(config) * 0.32), Math.round(tokenMs(config) * 0.5)];
}

/** The link-up delay for a newly started peer: knet needs two replies, and pings every quarter of the token timeout. */
export function linkStartDelay(config: CorosyncConfig): DelayRange {
  return [Math.round(tokenMs(config) * 0.54), Math.round(tokenMs(config) * 0.66)];
}

/** The link-up delay for a restored link. knet's ping interval depends on the token timeout. */
export function linkUpDelay(config: CorosyncConfig): DelayRange {
  return [Math.round(tokenMs(config) * 0.6), Math.round(tokenMs(config) * 0.82)];
}

/** The delay until the next token retransmission. A token is retransmitted four times before it counts as lost. */
export function tokenRetransmitDelay(config: CorosyncConfig): DelayRange {
  return [1, Math.round(tokenMs(config) / 4.2)];
}

/** The time from the first packet between two rings until they have merged. */
export const MERGE_DELAY: DelayRange = [150, 450];

/** The time until the next join message, which a node in the gather phase repeats every 50 ms. */
export const JOIN_REPEAT: DelayRange = [1, 50];

/** The time until a node of another ring notices a new ring, which starts its state exchange at once. */
export const FOREIGN_RING_DELAY: DelayRange = [2, 4];

/** The time from a leave message to the new membership. */
export const LEAVE_DELAY: DelayRange = [10, 30];

/** The time until members have compared their `config_version` and a node with an older one exits. */
export const VERSION_CHECK_MS = 2;

/** The time that knet needs to discover the MTU after a link comes up. */
export const MTU_DISCOVERY_MS = 1000;

/** How long corosync waits for its QDevice after a new membership has formed (`quorum.device.sync_timeout`). */
export const DEVICE_SYNC_TIMEOUT_MS = 30_000;
/** The time until votequorum notices a dead device, which polls every 5 s and counts as lost after 10 s. */
export const DEVICE_LOST: DelayRange = [5_000, 10_000];
/** The time that corosync-qdevice takes to connect to qnetd. */
export const DEVICE_CONNECT: DelayRange = [40, 140];
/** The time from a change until corosync-qdevice reports it to qnetd. */
export const DEVICE_REPORT: DelayRange = [5, 40];
/** The time until qnetd's answer reaches the node. */
export const DEVICE_ANSWER: DelayRange = [10, 250];
/** The time until corosync-qdevice notices that qnetd has closed the connection. */
export const DEVICE_CLOSED_MS = 8;
/** The time from losing the connection to qnetd until the first reconnection attempt. */
export const DEVICE_RETRY: DelayRange = [2_000, 2_500];

/** The timeout of a connection attempt, after which the next one starts. */
const DEVICE_ATTEMPT_MS = 8_000;
/** The times at which TCP sends an unanswered SYN, relative to the start of the attempt. */
const TCP_REPEATS_MS = [0, 1_000, 3_000, 7_000];

/**
 * The time until a QDevice next tries to connect, `sinceMs` after a failed attempt. With `isUnanswered`, packets are
 * dropped and TCP retransmits them; otherwise the closed port ends the attempt at once.
 */
export function nextAttemptMs(sinceMs: number, isUnanswered: boolean): number {
  const passedMs = sinceMs % DEVICE_ATTEMPT_MS;
  const moments = isUnanswered ? TCP_REPEATS_MS : [0];
  return (moments.find((ms) => ms >= passedMs) ?? DEVICE_ATTEMPT_MS) - passedMs;
}

const HEARTBEAT_MS = 8_000;
/** The delay before lms reconsiders a waiting node: a quarter of the heartbeat interval (qnetd-client-algo-timer.c). */
export const LMS_RETRY_MS = HEARTBEAT_MS / 4;
/** The time until the QDevice disconnects because its heartbeat gets no reply. */
export const DEVICE_NO_ECHO: DelayRange = [11_000, 12_000];
/** The time until qnetd drops an unresponsive client. */
export const QNETD_SILENCE: DelayRange = [9_100, 10_100];
