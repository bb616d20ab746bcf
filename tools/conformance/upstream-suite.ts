/** The test suite of pve-ha-manager (AGPL), which is not part of this repository. */

export const UPSTREAM_FAMILY = 'ha-upstream';
/** The pve-ha-manager release with which all HA recordings were made. The recordings themselves do not name it. */
export const HA_MANAGER_VERSION = '5.2.0';
/** The folder with the upstream suite's recordings; empty if it is not configured. */
export const HA_RECORDINGS = process.env.HA_RECORDINGS ?? '';
