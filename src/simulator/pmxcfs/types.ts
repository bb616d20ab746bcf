/** The state of pmxcfs, the cluster file system behind /etc/pve: each host's database and running process. */
import type { QuorumWorld } from '../quorum/types.ts';

/** A file or directory in the database. Paths are relative to the mount point: `nodes/pve1`. */
export interface DatabaseEntry {
  readonly kind: 'file' | 'directory';
  readonly content: string;
  readonly inode: number;
  /** The database version of its last change. */
  readonly version: number;
  /** The node id of the host that last wrote the entry; 0 on a standalone node. */
  readonly writer: number;
  readonly modifiedAtMs: number;
}

/**
 * A host's replica of the files in /etc/pve (`/var/lib/pve-cluster/config.db`). It survives restarts of the daemon
 * and of the host.
 */
export interface Database {
  /** Counts changes. The highest version wins when replicas synchronise. */
  version: number;
  /** The virtual time of the last change, which breaks ties between equal versions. */
  modifiedAtMs: number;
  entries: Record<string, DatabaseEntry>;
}

/** The cluster's name, configuration version and nodes, as last received from corosync. */
interface ClusterInfo {
  readonly name: string;
  readonly configVersion: number;
  readonly nodes: readonly { readonly name: string; readonly nodeId: number }[];
}

/** The in-memory state while pve-cluster runs. Counters are per process, so they differ between hosts. */
export interface PmxcfsProcess {
  readonly pid: number;
  readonly startedAtMs: number;
  /** When the process loaded its current database: at start-up, or when it adopted another node's. */
  filesSinceMs: number;
  /** The address that the host name resolved to at startup. */
  readonly address: string;
  /** Set if the process was started with `pmxcfs -l` and therefore ignores corosync.conf. */
  isForcedLocal?: true;
  /** Whether the database had a corosync.conf at startup. Without one, the host is standalone. */
  readonly isClustered: boolean;
  /** Is there a connection to a running corosync? */
  isConnected: boolean;
  isQuorate: boolean;
  /** Hosts whose pmxcfs is in the same group, this one included; empty while there is no connection. */
  members: string[];
  cluster?: ClusterInfo;
  /** Address of each host whose pmxcfs was seen, by host name. */
  addresses: Record<string, string>;
  /** Node ids that were members when the group last changed. */
  onlineNodeIds: number[];
  /** When each host that is no longer a member left the group. */
  leftAtMs?: Record<string, number>;
  /** `version` of `.members`. */
  clusterInfoVersion: number;
  /** `version` of `.vmlist`. */
  guestListVersion: number;
  /** The counter from which `guestVersions` are assigned. */
  guestCounter: number;
  /** VMID → version in `.vmlist`. */
  guestVersions: Record<string, number>;
  /** Watched path → counter of `.version`, counted from 1. */
  fileVersions: Record<string, number>;
  /** The number of synchronisations that this process has initiated. */
  syncEpoch: number;
  /** Writes that began while the token was lost and wait for the next membership. */
  waitingWrites: number;
  /** Writes whose wait ended without quorum: they fail with EPERM. */
  failedWrites: number;
  /** Set once a write to the database has failed. */
  hasDatabaseFailed?: true;
  isDebugging: boolean;
  /** The uid of this process's last cluster log entry. */
  clusterLogUid: number;
}

export interface ClusterLogEntry {
  /** The entry's sequence number, counted from the start of the pmxcfs that wrote it. */
  readonly uid: number;
  readonly loggedAtMs: number;
  readonly priority: number;
  readonly tag: string;
  readonly pid: number;
  readonly node: string;
  readonly user: string;
  readonly message: string;
}

export interface PmxcfsHost {
  database: Database;
  process?: PmxcfsProcess;
  /** This host's copy of the cluster log, newest last. It is held in memory, so a restart empties it. */
  clusterLog: ClusterLogEntry[];
}

export interface PmxcfsState {
  /** Host → its cluster file system; absent until pve-cluster ran there for the first time. */
  hosts: Record<string, PmxcfsHost>;
  /** Whether a refresh of membership and quorum is already scheduled. */
  isRefreshDue: boolean;
  /** The `seq` of each host's last corosync event that its pmxcfs has not yet processed. */
  corosyncNews: Record<string, number>;
  /** The last renewal time of each expired lock that has not been taken over. Used only for explanations. */
  expiredLocks?: Record<string, number>;
}

export interface PmxcfsWorld extends QuorumWorld {
  pmxcfs: PmxcfsState;
}

/** Why pmxcfs does not start. */
export type StartRefusal =
  | { readonly kind: 'unresolved'; readonly name: string }
  | { readonly kind: 'locked' }
  | { readonly kind: 'mount-point-not-empty' };

/** A structured pmxcfs log message. `log.ts` formats it. */
export type PmxcfsLogEntry =
  | { readonly kind: 'address'; readonly name: string; readonly address: string }
  | { readonly kind: 'cluster-info'; readonly name: string; readonly version: number }
  | { readonly kind: 'quorum'; readonly isQuorate: boolean }
  | {
      readonly kind: 'members';
      /** Each member as `nodeid/pid`. `sequel` selects the line that is logged after this list. */
      readonly members: readonly string[];
      readonly sequel: 'none' | 'up-to-date' | 'synchronisation';
    }
  | {
      readonly kind: 'synchronised';
      readonly epoch: string;
      readonly leader: string;
      readonly synced: readonly string[];
      /** This host's role: it sent `updates` changed inodes, had nothing to do, or received them. */
      readonly role: 'leader' | 'up-to-date' | 'updated';
      readonly updates: number;
    }
  | { readonly kind: 'disconnected' }
  | { readonly kind: 'reconnect-failed'; readonly isFirst: boolean }
  | { readonly kind: 'write-without-quorum' }
  | { readonly kind: 'database-failed'; readonly isClustered: boolean }
  | { readonly kind: 'corosync-conf-written'; readonly version: number }
  | { readonly kind: 'corosync-conf-older' }
  | { readonly kind: 'forced-local' }
  | StartRefusal
  | { readonly kind: 'stopped' };

declare module '../kernel/types.ts' {
  interface EventMap {
    'pmxcfs.logged': { pid: number; entry: PmxcfsLogEntry };
    /** A file or directory below /etc/pve changed on every member of the writer's partition. */
    'pmxcfs.changed': { path: string };
    'pmxcfs.started': { pid: number };
    'pmxcfs.stopped': { pid: number };
    /** A line of the cluster log. */
    'pmxcfs.cluster-log': { tag: string; pid: number; priority: number; user: string; message: string };
  }
  interface TimerMap {
    'pmxcfs.refresh': Record<string, never>;
    'pmxcfs.reconnect': { host: string; pid: number; isFirst: boolean };
    'pmxcfs.reload-corosync': { host: string };
    'pmxcfs.base-files': { host: string; pid: number };
  }
}
