/**
 * What the course plans with for a failover, in seconds from the power cut to the start of the guest: the middle of the
 * simulated ones, rounded up to ten. The CRM's master was elsewhere, or on the dead node. A test measures it again.
 */
export const FAILOVER_SECONDS = { other: 140, master: 190 } as const;

/** How long the course assumes that a guest takes to boot. */
export const BOOT_SECONDS = 40;
