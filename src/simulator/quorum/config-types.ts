/** Types for the parsed `corosync.conf` and for ring ids. */

/** Identifies a membership by its lowest node id and a counter. The tools print it as `N.hex`. */
export interface RingId {
  readonly lowestNodeId: number;
  readonly counter: number;
}

/** An entry of the node list in `corosync.conf`. */
export interface ConfiguredNode {
  readonly name: string;
  readonly nodeId: number;
  readonly votes: number;
  /** Address per link number. */
  readonly addresses: Readonly<Record<number, string>>;
}

/** The QDevice settings (`quorum.device`). */
export interface DeviceConfig {
  readonly host: string;
  readonly algorithm: 'ffsplit' | 'lms';
  readonly tls: string;
  readonly port?: number;
  /** The node whose partition wins a tie: `lowest` (the default), `highest` or a node id. */
  readonly tieBreaker?: string;
  /** In a tie, does the partition that had the vote keep it? On by default. */
  readonly keepsActivePartition?: boolean;
  /** The QDevice's votes. Absent for `lms`, where it has (nodes − 1) votes. */
  readonly votes?: number;
}

/** The simulated settings of `corosync.conf`. Options that are absent in the file are undefined. */
export interface CorosyncConfig {
  readonly clusterName: string;
  readonly configVersion: number;
  readonly transport?: string;
  readonly secauth?: string;
  readonly linkNumbers: readonly number[];
  /** `knet_link_priority` by link number; corosync's default is 1. */
  readonly linkPriorities?: Readonly<Record<number, number>>;
  readonly consensusMs?: number;
  /** The percentage of the token timeout after which a late token is logged; 0 disables the warning. */
  readonly tokenWarningPercent?: number;
  /** The base token timeout; corosync's default is 3000. */
  readonly tokenMs?: number;
  /**
   * The time added to the token timeout per node beyond two. Corosync's default is 650; new Proxmox VE clusters use
   * 125.
   */
  readonly tokenCoefficientMs?: number;
  readonly nodes: readonly ConfiguredNode[];
  readonly device?: DeviceConfig;
  readonly twoNode?: boolean;
  readonly waitForAll?: boolean;
  readonly lastManStanding?: boolean;
  readonly lastManStandingWindowMs?: number;
  readonly autoTieBreaker?: boolean;
  /** The node whose partition wins under `auto_tie_breaker`: `lowest`, `highest` or a list of node ids. */
  readonly autoTieBreakerNode?: string;
  readonly expectedVotes?: number;
}
