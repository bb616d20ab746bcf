/** Ceph's capacity thresholds. */

/** Ceph warns when an OSD is filled beyond this share (nearfull): Ceph documentation, health checks. */
export const NEARFULL = 0.85;
