/** The per-host state of corosync, votequorum and the QDevice, and the views that their tools display. */
import type { OsWorld } from '../os/types.ts';
import type { RingId } from './config-types.ts';
import type { QuorumState } from './state.ts';

export type { ConfiguredNode, CorosyncConfig, DeviceConfig, RingId } from './config-types.ts';

export type QuorumFlag =
  'Quorate' | '2Node' | 'WaitForAll' | 'LastManStanding' | 'AutoTieBreaker' | 'AllowDowngrade' | 'Qdevice';

export interface QuorumMember {
  readonly nodeId: number;
  readonly name: string;
  readonly addresses: Readonly<Record<number, string>>;
  readonly votes: number;
  readonly isLocal: boolean;
  /** The flags in the Qdevice column (A/NA, V/NV, MW/NMW); absent if the node's client is not registered (NR). */
  readonly device?: { readonly isAlive: boolean; readonly hasVote: boolean; readonly masterWins: boolean };
}

/** The data shown by `corosync-quorumtool` on one host. It is that host's own view, which may be out of date. */
export interface QuorumView {
  readonly nodeId: number;
  readonly ringId: RingId;
  readonly isQuorate: boolean;
  readonly expectedVotes: number;
  readonly highestExpected: number;
  readonly totalVotes: number;
  readonly quorum: number;
  readonly isBlocked: boolean;
  readonly flags: readonly QuorumFlag[];
  /** The current members, sorted by node id. */
  readonly members: readonly QuorumMember[];
  /** The Qdevice row: votes it gives now, and votes it has by configuration. Absent if no member is registered. */
  readonly device?: {
    readonly votes: number;
    readonly configuredVotes: number;
    readonly isRegistered: boolean;
  };
}

/** State of one knet link from one host to one peer, as `corosync-cfgtool` shows it. */
export interface LinkView {
  readonly linkNumber: number;
  readonly peerNodeId: number;
  readonly localAddress: string;
  readonly peerAddress: string;
  readonly isEnabled: boolean;
  /** Whether the peer answers pings over this link. */
  readonly isConnected: boolean;
  /** Whether the link is connected and carries data. */
  readonly isUsable: boolean;
  readonly mtu: number;
}

export interface QuorumWorld extends OsWorld {
  quorum: QuorumState;
}
