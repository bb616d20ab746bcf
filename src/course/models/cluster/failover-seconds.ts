/**
 * The course's planning figures for a failover, in seconds from the power cut to the start of the guest: the middle
 * of the simulated values, rounded up to ten. `master`: the failed node was the CRM master; `other`: it was not. A
 * test verifies them.
 */
export const FAILOVER_SECONDS = { other: 140, master: 190 } as const;

/** How long the course assumes that a guest takes to boot. */
export const BOOT_SECONDS = 40;

/** The one figure that the course teaches: whole minutes until the guest responds again, in the slower case. */
export const PLANNED_FAILOVER_MINUTES = Math.ceil((FAILOVER_SECONDS.master + BOOT_SECONDS) / 60);
