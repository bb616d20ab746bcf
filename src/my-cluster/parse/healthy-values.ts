/** The healthy values of each state field. */

export const HEALTHY = {
  quorum: /^Quorate$/,
  qdevice: /^A,V,N?MW$/,
  link: /^(?:connected|localhost|reachable)$/,
  node: /^online$/,
  memory: /^free$/,
  haNode: /^online$/,
  /** As normalised by `haStateOf`. */
  haResource: /^(?:started|stopped|disabled|ignored|busy)$/,
  /** The state of an HA service, then that of its watchdog. */
  watchdog: /^(?:(?:armed|active|idle) active|idle standby)$/,
  guest: /^(?:running|stopped)$/,
  storage: /^(?:active|available)$/,
  sdn: /^(?:ok|available)$/,
  zfsDevice: /^(?:ONLINE|AVAIL)$/,
  zfsErrors: /^No known data errors/,
  /** The `status:` messages of a pool that works with its full redundancy. */
  zfsStatus:
    /^(?:Some supported|The pool is formatted using (?:a legacy|an older)|One or more devices are configured to use a non-native|This pool has a compatibility|One or more features are enabled|Mismatch between pool hostid)/,
  zfsScan:
    /^(?:none requested|(?:error )?scrub (?:in progress|paused|canceled)|(?:scrub|resilver).* with 0 errors)/,
  cephManager: /^\S+?\(active[,)]/,
  cephMetadata: /^(?:([1-9]\d*)\/\1 daemons up(?!.*(?:failed|damaged))|.*up:(?:active|standby)(?!\())/,
  cephVolumes: /^(\d+)\/\1 healthy$/,
  cephGroups: /^active(?:\+(?:clean|scrubbing|deep|snaptrim(?:_wait)?|remapped|backfilling|backfill_wait))+$/,
  cephFlag: /^(?:sortbitwise|recovery_deletes|purged_snapdirs|pglog_hardlimit|require_\w+)$/,
  cephPoolFlag:
    /^(?:hashpspool|selfmanaged_snaps|pool_snaps|ec_overwrites|ec_optimizations|bulk|creating|nodelete|nopgchange|nosizechange|noscrub|nodeep-scrub|write_fadvise_dontneed)$/,
} as const;

export type StateField = keyof typeof HEALTHY;

/** A value that is not listed as healthy. */
export interface UnhealthyValue {
  readonly field: StateField;
  readonly value: string;
  readonly line: number;
  /** What to quote in the report. */
  readonly text: string;
  readonly host?: string;
  /** The pool, storage or VMID. */
  readonly subject?: string;
}
