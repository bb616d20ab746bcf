/**
 * Hardware-dependent durations, modelled on a typical server with SSDs and not measured. The values are deliberately
 * round: only their order of magnitude and the sequence of steps matter. Times that software defines (token,
 * consensus, retries, timeouts) are declared with that software's code.
 */

/** Firmware self test and boot loader of a server. */
export const FIRMWARE_MS = 18_000;
/** Kernel and initramfs. The services follow, each taking its `startMs` from the unit table. */
export const KERNEL_MS = 6_000;
/** The firmware and kernel boot time of a small or virtual machine, such as the QDevice host (witness). */
export const WITNESS_BOOT_MS = 9_000;
/** The interval between stopping two services during a shutdown. */
export const STOP_STEP_MS = 150;
/** From the last stopped service until the power is gone. */
export const UNMOUNT_MS = 1_500;

/** One request to a package archive. */
export const ARCHIVE_REQUEST_MS = 40;
/** One package list in `apt update`. */
export const ARCHIVE_LIST_MS = 180;
/** The download rate from the archive: 10 MB/s. */
export const ARCHIVE_BYTES_PER_MS = 10_000;
/** The time that dpkg needs per package to unpack, set up and remove it. */
export const UNPACK_MS = 250;
export const SET_UP_MS = 150;
export const REMOVE_MS = 300;
/** All triggers of one dpkg run. */
export const TRIGGERS_MS = 700;
