/**
 * SMART self-tests for `smartctl -t` and `-l selftest`. A simulated test fails if the disk has read errors when the
 * test begins.
 */

import { bytesPerSecond } from '#simulator/os/disks/block-devices.ts';
import type { Process } from '../../types.ts';
import type { SmartDisk } from './smart-text.ts';

const MINUTE_MS = 60_000;
const SHORT_MINUTES = 2;
const LOG_ENTRIES = 21;
const NAMES = { short: 'Short', long: 'Extended' } as const;

/** Starts a self-test and prints the confirmation. Returns false if another test is still running. */
export function startSelfTest(
  { ctx, out }: Process,
  { disk, isNvme }: SmartDisk,
  kind: 'short' | 'long',
): boolean {
  const earlier = disk.selfTests ?? [];
  if (earlier.some(({ endsAtMs }) => endsAtMs > ctx.nowMs)) {
    out("Can't start self-test without aborting current test.\n");
    return false;
  }
  const readSeconds = disk.sizeBytes / bytesPerSecond({ isRotational: disk.isRotational ?? false });
  const minutes = kind === 'short' ? SHORT_MINUTES : Math.ceil(readSeconds / 60);
  const test = { kind, endsAtMs: ctx.nowMs + minutes * MINUTE_MS, fails: (disk.readErrorPercent ?? 0) > 0 };
  disk.selfTests = [test, ...earlier].slice(0, LOG_ENTRIES);
  const command = `"Execute SMART ${NAMES[kind]} self-test routine immediately in off-line mode"`;
  out(
    isNvme
      ? 'Self-test has begun\n'
      : `=== START OF OFFLINE IMMEDIATE AND SELF-TEST SECTION ===
Sending command: ${command}.
Drive command ${command} successful.
Testing has begun.
Please wait ${minutes} minutes for test to complete.
`,
  );
  return true;
}

/**
 * Formats the self-test log. It omits the columns for lifetime and block address, which simulated disks do not track.
 */
export function selfTestLog({ disk, isNvme }: SmartDisk, nowMs: number): string {
  const title = isNvme ? 'Self-test Log (NVMe Log 0x06)' : 'SMART Self-test log structure revision number 1';
  if (!disk.selfTests) return `${title}\nNo self-tests have been logged.\n\n`;
  const failure = isNvme ? 'Completed: failed segments' : 'Completed: read failure';
  const rows = disk.selfTests.map(({ kind, endsAtMs, fails }, index) => {
    const result = fails ? failure : 'Completed without error';
    const name = `${NAMES[kind]}${isNvme ? '' : ' offline'}`;
    return `#${String(index + 1).padStart(2)}  ${name.padEnd(20)}${endsAtMs > nowMs ? 'Self-test routine in progress' : result}\n`;
  });
  return `${title}\nNum  Test_Description    Status\n${rows.join('')}\n`;
}
