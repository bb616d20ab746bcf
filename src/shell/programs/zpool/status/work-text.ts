/** The `zpool status` lines about current or recent activity: scan, removal, checkpoint and expansion. */

import { nicenum } from '#simulator/zfs/texts/nicenum.ts';
import type { ExpansionView, RemovalView, StatusView } from '#simulator/zfs/views/status-view.ts';
import { clockSeconds, dhms } from '../durations.ts';
import { type Clock, elapsedSeconds, percent } from '../work-clock.ts';
import { scanLines } from './scan-text.ts';

const MONTH_SECONDS = 30 * 24 * 3600;

function checkpointWarning({ scan, checkpoint }: StatusView): string {
  if (!scan || !checkpoint) return '';
  const hasEnded = scan.state === 'finished' || scan.state === 'canceled';
  if (hasEnded && (scan.endedAtMs ?? 0) < checkpoint.createdAtMs) return '';
  const verb = hasEnded ? 'skipped' : 'skipping';
  return `    scan warning: ${verb} blocks that are only referenced by the checkpoint.\n`;
}

function removalHeading({ vdev, topLevel, ...removal }: RemovalView, name: string, clock: Clock): string {
  const { startedAtMs, endedAtMs = 0, doneBytes } = removal;
  if (removal.state === 'canceled')
    return `remove: Removal of ${name} canceled on ${clock.text(endedAtMs)}\n`;
  if (removal.state === 'running')
    return `remove: Evacuation of ${name} in progress since ${clock.text(startedAtMs)}\n`;
  const minutes = Math.floor(clockSeconds(startedAtMs, endedAtMs) / 60);
  return (
    `remove: Removal of vdev ${topLevel} copied ${nicenum(doneBytes)} in ` +
    `${Math.floor(minutes / 60)}h${minutes % 60}m, completed on ${clock.text(endedAtMs)}\n`
  );
}

function removalProgress({ startedAtMs, doneBytes, totalBytes }: RemovalView, clock: Clock): string {
  const copied = Math.max(1, doneBytes);
  const rate = Math.max(1, Math.floor(copied / elapsedSeconds(startedAtMs, clock)));
  const minutes = Math.floor(Math.floor((totalBytes - copied) / rate) / 60);
  const left =
    minutes < MONTH_SECONDS / 60 ? `${Math.floor(minutes / 60)}h${minutes % 60}m to go` : undefined;
  return (
    `\t${nicenum(copied)} copied out of ${nicenum(totalBytes)} at ${nicenum(rate)}/s, ` +
    `${percent(copied, totalBytes)} done, ${left ?? '(copy is slow, no estimated time)'}\n`
  );
}

/** The removal lines. A group is named by its type, a single device by its full path. */
function removalLines(removal: RemovalView, clock: Clock): string {
  const { vdev } = removal;
  const kind = vdev?.type === 'raidz' ? `raidz${vdev.parity}` : (vdev?.type ?? 'indirect');
  const name = vdev?.type === 'leaf' ? vdev.path : kind;
  const progress = removal.state === 'running' ? removalProgress(removal, clock) : '';
  const memory =
    removal.mappingBytes > 0
      ? `\t${nicenum(removal.mappingBytes)} memory used for removed device mappings\n`
      : '';
  return removalHeading(removal, name, clock) + progress + memory;
}

function expansionLines(expansion: ExpansionView, clock: Clock): string {
  const { vdev, topLevel, startedAtMs, endedAtMs = 0, totalBytes } = expansion;
  const name = `raidz${vdev?.type === 'raidz' ? vdev.parity : ''}-${topLevel}`;
  if (expansion.state !== 'running') {
    const took = dhms(clockSeconds(startedAtMs, endedAtMs));
    return `expand: expanded ${name} copied ${nicenum(expansion.doneBytes)} in ${took}, on ${clock.text(endedAtMs)}\n`;
  }
  const copied = Math.max(1, expansion.doneBytes);
  const rate = Math.max(1, Math.floor(copied / elapsedSeconds(startedAtMs, clock)));
  const seconds = Math.floor((totalBytes - copied) / rate);
  const left = seconds < MONTH_SECONDS ? `${dhms(seconds)} to go` : '(copy is slow, no estimated time)';
  return (
    `expand: expansion of ${name} in progress since ${clock.text(startedAtMs)}\n` +
    `\t${nicenum(copied)} / ${nicenum(totalBytes)} copied at ${nicenum(rate)}/s, ${percent(copied, totalBytes)} done, ` +
    `${expansion.isWaiting ? 'paused for resilver or clear' : left}\n`
  );
}

/** All activity lines, in upstream's order. */
export function activityLines(view: StatusView, clock: Clock): string {
  const { removal, checkpoint, expansion } = view;
  const checkpointLine = checkpoint
    ? `checkpoint: created ${clock.text(checkpoint.createdAtMs)}, consumes ${nicenum(checkpoint.bytes)}\n`
    : '';
  return (
    scanLines(view, clock) +
    checkpointWarning(view) +
    (removal ? removalLines(removal, clock) : '') +
    checkpointLine +
    (expansion ? expansionLines(expansion, clock) : '')
  );
}
