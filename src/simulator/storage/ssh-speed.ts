/** The throughput of SSH on one core. */
export const SSH_BYTES_PER_SECOND = 400_000_000;
