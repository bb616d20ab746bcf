/**
 * The events and timers of corosync and the QDevice. Other subsystems listen to the events, and the journal is
 * rendered from them.
 */
import type { Ring } from './state.ts';
import type { RingId } from './types.ts';

interface QuorumChange {
  readonly pid: number;
  readonly members: readonly number[];
  readonly isSyncing: boolean;
  /** Votes present, and how many are needed. */
  readonly votes: number;
  readonly quorum: number;
}

interface LinkChange {
  readonly pid: number;
  readonly peerNodeId: number;
  readonly linkNumber: number;
  readonly bestLink?: number;
  readonly priority?: number;
}

export interface AddressChange {
  readonly link: number;
  readonly from: string;
  readonly to: string;
}

declare module '../kernel/types.ts' {
  interface EventMap {
    'quorum.corosync-starting': { pid: number; version: string };
    /** Corosync rejected its configuration at start-up. `lines` are its messages, without timestamps. */
    'quorum.start-refused': {
      pid: number;
      lines: readonly { level: string; subsystem: string; text: string }[];
    };
    'quorum.corosync-ready': {
      pid: number;
      nodeId: number;
      links: readonly { linkNumber: number; address: string }[];
      peers: readonly number[];
    };
    /**
     * Corosync has exited. `leave`: a clean shutdown. `crash`: the process died. `config-version`: other nodes have a
     * newer configuration.
     */
    'quorum.corosync-ended': {
      pid: number;
      nodeId: number;
      reason: 'leave' | 'crash' | 'config-version';
      versions?: { received: number; own: number };
    };
    'quorum.node-left': { pid: number; nodeId: number };
    /**
     * A link to a peer came up or went down. `bestLink` now carries the traffic to that peer; it is absent when no
     * link is left.
     */
    'quorum.link-up': LinkChange;
    'quorum.link-down': LinkChange;
    /** A reload has changed the link to a peer, or its priority. */
    'quorum.best-link': { pid: number; peerNodeId: number; bestLink?: number; priority?: number };
    'quorum.token-late': { pid: number; ms: number };
    'quorum.processor-failed': { pid: number; tokenMs: number; consensusMs: number };
    /** A new membership was formed. `failed` lists the nodes that left without a leave message. */
    'quorum.membership': {
      pid: number;
      ring: Ring;
      joined: readonly number[];
      left: readonly number[];
      failed: readonly number[];
      waitsForDevice: boolean;
    };
    /**
     * A new membership has exchanged its votes, and the tools show it from now on. `wasQuorate` is the previous
     * state.
     */
    'quorum.synchronized': {
      pid: number;
      ringId: RingId;
      members: readonly number[];
      wasQuorate: boolean;
      isQuorate: boolean;
      votes: number;
      quorum: number;
    };
    /** The node gained or lost quorum. `isSyncing` is true if that happened while a new membership was forming. */
    'quorum.gained': QuorumChange;
    'quorum.lost': QuorumChange;
    'quorum.waiting-for-all': { pid: number; votes: number; expectedVotes: number };
    'quorum.expected-votes': { pid: number; expectedVotes: number; quorum: number };
    'quorum.reloaded': { pid: number; requestedBy: number; configVersion: number; isRenamed: boolean };
    'quorum.reload-refused': {
      pid: number;
      requestedBy: number;
      error: string;
      changes: readonly AddressChange[];
    };
    'quorum.device-registered': { pid: number };
    'quorum.device-connected': { pid: number };
    'quorum.device-disconnected': { pid: number; reason: 'closed' | 'no-echo' };
    'quorum.device-unreachable': { pid: number; reason: 'refused' | 'timeout' | 'certificate' };
    /** The QDevice's vote has changed. `votes` is this node's new total. */
    'quorum.device-vote': { pid: number; hasVote: boolean; votes: number; quorum: number };
    'quorum.device-lost': { pid: number };
    'quorum.qnetd-vote': { cluster: string; nodeId: number; vote: 'ack' | 'nack' };
    'quorum.qnetd-client-lost': {
      pid: number;
      cluster: string;
      nodeId: number;
      address: string;
      port: number;
      isSilent: boolean;
    };
  }

  interface TimerMap {
    'quorum.reload': { host: string; pid: number };
    'quorum.ready': { host: string; pid: number };
    'quorum.link': { host: string; pid: number; link: string; isUp: boolean };
    'quorum.token-late': { host: string; pid: number; ms: number };
    'quorum.token-lost': { host: string; pid: number };
    'quorum.consensus': { host: string; pid: number };
    'quorum.outdated': { host: string; pid: number };
    'quorum.merge': { host: string; pid: number };
    'quorum.last-man-standing': { host: string; pid: number };
    'quorum.device-start': { host: string; pid: number };
    'quorum.device-connect': { host: string; pid: number };
    'quorum.device-report': { host: string; pid: number };
    'quorum.device-answer': { host: string; pid: number; hasVote: boolean; counter: number };
    'quorum.device-closed': { host: string; pid: number; retryMs: number };
    'quorum.device-no-echo': { host: string; pid: number; retryMs: number };
    'quorum.device-silent': { host: string; pid: number };
    'quorum.qnetd-silence': { qnetd: string; cluster: string; nodeId: number };
    'quorum.qnetd-retry': { qnetd: string; cluster: string; nodeId: number };
  }
}
