/** Lines of `zpool status` about scrubs and resilvers. */
import { nicebytes } from '#simulator/zfs/texts/nicenum.ts';
import { vdevName } from '#simulator/zfs/vdev/names.ts';
import type { RebuildView, ScanView, StatusView } from '#simulator/zfs/views/status-view.ts';
import { clockSeconds, dhms } from '../durations.ts';
import { type Clock, elapsedSeconds, percent } from '../work-clock.ts';

/** Below this rate in bytes per second, no completion time is estimated. */
const MIN_RATE_FOR_ESTIMATE = 10 * 1024 * 1024;

function endedScanLine(
  { function: kind, state, startedAtMs, endedAtMs = 0, ...scan }: ScanView,
  clock: Clock,
): string {
  const when = clock.text(endedAtMs);
  if (state === 'canceled') return `  scan: ${kind} canceled on ${when}\n`;
  const what = kind === 'scrub' ? 'scrub repaired' : 'resilvered';
  const took = dhms(clockSeconds(startedAtMs, endedAtMs));
  return `  scan: ${what} ${nicebytes(scan.processedBytes)} in ${took} with ${scan.errors} errors on ${when}\n`;
}

function scanHeading({ function: kind, startedAtMs, pausedAtMs }: ScanView, clock: Clock): string {
  const start = clock.text(startedAtMs);
  if (pausedAtMs === undefined) return `  scan: ${kind} in progress since ${start}\n`;
  return `  scan: scrub paused since ${clock.text(pausedAtMs)}\n\tscrub started on ${start}\n`;
}

function estimate({ doneBytes, totalBytes, processedBytes, ...scan }: ScanView, rate: number): string {
  const hasBegun = scan.function === 'scrub' ? doneBytes > 0 : processedBytes > 0;
  if (rate < MIN_RATE_FOR_ESTIMATE || !hasBegun) return ', no estimated completion time';
  return `, ${dhms(Math.floor((totalBytes - doneBytes) / rate))} to go`;
}

/**
 * Formats the progress of a running or paused scrub or resilver. Scanning completes almost immediately, so progress
 * is measured by the bytes issued.
 */
function runningScanLines(scan: ScanView, clock: Clock): string {
  const { doneBytes, totalBytes, pausedAtMs, startedAtMs } = scan;
  const isPaused = pausedAtMs !== undefined;
  const rate = Math.floor(doneBytes / elapsedSeconds(startedAtMs, clock));
  const total = nicebytes(totalBytes);
  const found = doneBytes > 0 ? total : '0B';
  const speed = isPaused || rate === 0 ? '' : ` at ${nicebytes(rate)}/s`;
  const done = scan.function === 'scrub' ? 'repaired' : 'resilvered';
  return (
    `${scanHeading(scan, clock)}\t${found} / ${total} scanned, ${nicebytes(doneBytes)} / ${total} issued${speed}\n` +
    `\t${nicebytes(scan.processedBytes)} ${done}, ${percent(doneBytes, totalBytes)} done` +
    `${isPaused ? '' : estimate(scan, rate)}\n`
  );
}

/** Formats the sequential resilver of one vdev. Nothing is skipped, so the scanned and issued bytes are equal. */
function rebuildLines({ vdev, topLevel, ...rebuild }: RebuildView, clock: Clock): string {
  const { state, startedAtMs, endedAtMs = 0, doneBytes, totalBytes } = rebuild;
  const name = vdev ? vdevName(vdev, topLevel) : String(topLevel);
  const end = clock.text(endedAtMs);
  if (state === 'canceled') return `  scan: resilver (${name}) canceled on ${end}\n`;
  const rebuilt = nicebytes(rebuild.rebuiltBytes);
  if (state === 'finished') {
    const took = dhms(Math.floor((endedAtMs - startedAtMs) / 1000));
    return `  scan: resilvered (${name}) ${rebuilt} in ${took} with 0 errors on ${end}\n`;
  }
  const rate = Math.floor((doneBytes * 1000) / (clock.nowMs - startedAtMs + 1));
  const [done, total] = [nicebytes(doneBytes), nicebytes(totalBytes)];
  const speed = rate > 0 ? ` at ${nicebytes(rate)}/s` : '';
  const left =
    rate >= MIN_RATE_FOR_ESTIMATE ? `${dhms(Math.floor((totalBytes - doneBytes) / rate))} to go` : undefined;
  return (
    `  scan: resilver (${name}) in progress since ${clock.text(startedAtMs)}\n` +
    `\t${done} / ${total} scanned${speed}, ${done} / ${total} issued${speed}\n` +
    `\t${rebuilt} resilvered, ${percent(doneBytes, totalBytes + 1)} done, ${left ?? 'no estimated completion time'}\n`
  );
}

function lastEnd(rebuilds: readonly RebuildView[]): number {
  return Math.max(0, ...rebuilds.map(({ endedAtMs = 0 }) => endedAtMs));
}

/**
 * Formats the `scan:` lines (`print_scan_status()`). A scrub is always shown. If there is both a healing and a
 * sequential resilver, only the running or more recent one is shown.
 */
export function scanLines({ scan, rebuilds }: StatusView, clock: Clock): string {
  const isRunning = scan?.state === 'running' || scan?.state === 'paused';
  const lines = scan ? (isRunning ? runningScanLines(scan, clock) : endedScanLine(scan, clock)) : '';
  if (rebuilds.length === 0) return lines;
  const isActive = rebuilds.some(({ state }) => state === 'running');
  const showsResilver = isRunning || (!isActive && (scan?.endedAtMs ?? 0) > lastEnd(rebuilds));
  if (scan?.function === 'resilver' && showsResilver) return lines;
  const own = scan?.function === 'scrub' ? lines : '';
  return own + rebuilds.map((rebuild) => rebuildLines(rebuild, clock)).join('');
}
