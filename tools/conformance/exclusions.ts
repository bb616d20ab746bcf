/**
 * Lists everything that is skipped when recordings of real programs are compared with the simulator, with reasons.
 * Nothing is excluded anywhere else, except the lines in `pve/stand-ins.ts`.
 */

interface Exclusion {
  readonly pattern: RegExp;
  readonly why: string;
}

/** Commands whose output is not compared; none of them changes the cluster, so they are not run either. */
const EXCLUDED_COMMANDS: readonly Exclusion[] = [
  { pattern: /^corosync-cmapctl\b/, why: 'map of internal keys with run-time counters; no lesson shows it' },
  { pattern: /^corosync-cpgtool\b/, why: 'tool of the process groups; not part of the course' },
  {
    pattern: /^timeout \d+ corosync -[ft]$/,
    why: 'the daemon itself in the foreground, its log on the terminal',
  },
  {
    pattern: /^corosync-(qnetd|qdevice-net)-certutil\b/,
    why: 'pvecm qdevice setup runs it; its steps are tested there',
  },
  { pattern: /^corosync-(qdevice|qnetd)-tool -\w*v/, why: 'verbose form with heartbeat times and clocks' },
  { pattern: /^sqlite3\b/, why: 'a look into the data base file behind pmxcfs' },
  { pattern: /^mount \| grep/, why: 'the mount table of the lab, not of a node' },
  { pattern: /^cat \/etc\/pve\/\.clusterlog$/, why: 'free log text with process ids and times' },
  { pattern: /^ceph (--version|osd pool ls detail)$/, why: 'differs between versions of Ceph' },
  {
    pattern: /^ceph (config|daemon|pg|osd dump) /,
    why: 'notes settings and internals of the recorded cluster',
  },
];

/**
 * The quorum changes whose times are compared in a `log` step, along with those of all memberships. The log text is
 * not compared, because its wording, order and number of lines vary.
 */
export const QUORUM_CHANGES = ['quorum_lost', 'quorum_gained'] as const;

/** Matches the command that runs corosync in the foreground. Neither its output nor the log of that run is compared. */
export const FOREGROUND_DAEMON = /^timeout \d+ corosync -f$/;

export function isExcludedCommand(command: string): boolean {
  return EXCLUDED_COMMANDS.some(({ pattern }) => pattern.test(command));
}

/** Columns of the two ZFS tables that are neither inputs nor results of the replay, with reasons. */
export const EXCLUDED_COLUMNS: Readonly<Record<string, string>> = {
  disks_per_vdev: 'counted in all_disk_sizes',
  vdevs: 'counted in all_disk_sizes',
  disk_size: 'stands in all_disk_sizes, for each disk',
  create_spec: 'names the disks; the layout has a column of its own',
  cap: 'share of ALLOC, which a new pool has hardly any of',
  frag: 'of free space, which nothing has divided yet',
  alloc_synced: 'what the pool noted by and by; the recording has no FREE of that moment to add it to',
};

/** Steps of the ZFS scenarios that are executed, but whose output is not compared. */
const UNCOMPARED_ZFS_STEPS: readonly Exclusion[] = [
  { pattern: /^sleep \S+(?:; zpool sync)?$/, why: 'lets time pass; its output was not kept' },
  { pattern: /^udevadm settle$/, why: 'lets time pass; its output was not kept' },
  { pattern: /^partprobe\b/, why: 'lets time pass; its output was not kept' },
  { pattern: /^rescan-disks\b/, why: 'puts disks back in; no program' },
  { pattern: /^reboot -f$/, why: 'cuts the power; its output is not recorded from anything' },
  { pattern: /^zinject\b/, why: 'makes disks fail; what it prints is the work of the replay' },
  { pattern: /^corrupt-file\b/, why: 'damages disks; what it prints is the work of the replay' },
];

export function isUncomparedZfsStep(command: string): boolean {
  return UNCOMPARED_ZFS_STEPS.some(({ pattern }) => pattern.test(command));
}
