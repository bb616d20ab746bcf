/** Types for the parsed `corosync.conf` and for ring ids. */

/** Identifies a membership by its lowest node id and a counter. The tools print it as `N.hex`. */
export interface RingId {
  readonly lowestNodeId: number;
  readonly counter: number;
}

/** A node as `corosync.conf` names it. */
export interface ConfiguredNode {
  readonly name: string;
  readonly nodeId: number;
  readonly votes: number;
  /** Address per link number. */
  readonly addresses: Readonly<Record<number, string>>;
}

export interface DeviceConfig {
  readonly host: string;
  readonly algorithm: 'ffsplit' | 'lms';
  readonly tls: string;
  readonly port?: number;
  /** `lowest` (the default), `highest` or a node id. */
  readonly tieBreaker?: string;
  /** In a tie, does the partition that had the vote keep it? On by default. */
  readonly keepsActivePartition?: boolean;
  /** Absent for lms: the device then has (nodes − 1) votes. */
  readonly votes?: number;
}

/** `corosync.conf` in the fields the course needs; options that are absent in the file are undefined. */
export interface CorosyncConfig {
  readonly clusterName: string;
  readonly configVersion: number;
  readonly transport?: string;
  readonly secauth?: string;
  readonly linkNumbers: readonly number[];
  /** `knet_link_priority` by link number; corosync's default is 1. */
  readonly linkPriorities?: Readonly<Record<number, number>>;
  readonly consensusMs?: number;
  /** 0 switches the warning off. */
  readonly tokenWarningPercent?: number;
  /** Milliseconds; corosync's default 3000. */
  readonly tokenMs?: number;
  /** Milliseconds added per node beyond two; corosync's default 650, new Proxmox VE clusters 125. */
  readonly tokenCoefficientMs?: number;
  readonly nodes: readonly ConfiguredNode[];
  readonly device?: DeviceConfig;
  readonly twoNode?: boolean;
  readonly waitForAll?: boolean;
  readonly lastManStanding?: boolean;
  readonly lastManStandingWindowMs?: number;
  readonly autoTieBreaker?: boolean;
  /** `lowest`, `highest` or a list of node ids. */
  readonly autoTieBreakerNode?: string;
  readonly expectedVotes?: number;
}
