/** How fast data is copied. */

/** The throughput of SSH on one core. */
export const SSH_BYTES_PER_SECOND = 400_000_000;
/** The speed at which a VM's data is restored from a backup. */
export const RESTORE_BYTES_PER_SECOND = 200 * 2 ** 20;
