/** Renders the system journal of a host from the events of all subsystems. */

import type { World } from './cluster.ts';
import { oomLog } from './guests/host-memory.ts';
import { haLog } from './ha/live/log.ts';
import type { SimEvent } from './kernel/types.ts';
import { kernelLog } from './os/kernel-log.ts';
import { osLog } from './os/log.ts';
import { type LogLine, type LogTable, linesFor, PRIORITY } from './os/log-line.ts';
import { sshdLog } from './os/network/sshd-log.ts';
import { unitDefinition } from './os/unit-table.ts';
import { renderPmxcfsLog } from './pmxcfs/log.ts';
import { quorumLog } from './quorum/log.ts';
import { replicationLog } from './replication/log.ts';
import { loggedWarnings } from './storage/status-daemon.ts';
import { tasksLog } from './tasks/log.ts';
import { zfsLog } from './zfs/log.ts';

/** One entry of a host's journal. */
export interface JournalLine {
  readonly atMs: number;
  /** The boot during which the line was written, counted from 1. */
  readonly boot: number;
  /** The systemd unit's name, without `.service`. */
  readonly unit: string | undefined;
  readonly identifier: string;
  readonly pid: number | undefined;
  /** The syslog priority: 3 error, 4 warning, 5 notice, 6 information. */
  readonly priority: number;
  readonly text: string;
}

const PMXCFS_LEVELS: Readonly<Record<string, number>> = {
  crit: PRIORITY.crit,
  error: PRIORITY.error,
  notice: PRIORITY.notice,
};

function pmxcfsLine(pid: number, text: string): LogLine {
  const level = /^\[\w+\] (\w+):/.exec(text)?.[1] ?? 'notice';
  const priority = PMXCFS_LEVELS[level] ?? PRIORITY.notice;
  return { identifier: 'pmxcfs', pid, unit: 'pve-cluster', priority, text };
}

const pmxcfsLog: LogTable<World> = {
  'pmxcfs.logged': ({ data: { pid, entry } }) => renderPmxcfsLog(entry).map((text) => pmxcfsLine(pid, text)),
  // Every cluster log message is written to the system log first.
  'pmxcfs.cluster-log': ({ data: { tag, pid, priority, user, message } }) => [
    { identifier: tag, pid, unit: unitDefinition(tag)?.name, priority, text: `<${user}> ${message}` },
  ],
};

/** The log lines that an event produces on its own host, in order. */
export function renderLog(event: SimEvent, world: World): readonly LogLine[] {
  return [
    ...linesFor(kernelLog, event, world),
    ...linesFor(osLog, event, world),
    ...linesFor(sshdLog, event, world),
    ...linesFor(quorumLog, event, world),
    ...linesFor(pmxcfsLog, event, world),
    ...linesFor(tasksLog, event, world),
    ...linesFor(oomLog, event, world),
    ...linesFor(replicationLog, event, world),
    ...linesFor(haLog, event, world),
    ...linesFor(zfsLog, event, world),
  ];
}

/** The number of systemd's stop lines that precede a daemon's shutdown messages. The remaining ones follow them. */
const LINES_BEFORE_THE_END = 1;

/** Whether the event is part of a unit's stop: a final message of the daemon, or an immediate effect of its exit. */
function belongsToStop(stop: SimEvent, event: SimEvent): boolean {
  return event.atMs === stop.atMs && !event.type.startsWith('os.');
}

function eventLines(world: World, host: string, fromEvent: number): readonly JournalLine[] {
  let boot = 0;
  let stop: SimEvent | undefined;
  const lines: JournalLine[] = [];
  const write = (event: SimEvent, from: number, to?: number) => {
    for (const { unit, identifier, pid, priority, text } of renderLog(event, world).slice(from, to)) {
      lines.push({ atMs: event.atMs, boot, unit, identifier, pid, priority, text });
    }
  };
  const writeStopped = () => {
    if (stop) write(stop, LINES_BEFORE_THE_END);
    stop = undefined;
  };
  for (const [index, recorded] of world.events.entries()) {
    // A switch belongs to no host, but every host logs the change of its link.
    const event = recorded.type === 'hardware.switch' ? { ...recorded, host } : recorded;
    if (event.host !== host) continue;
    if (index < fromEvent) {
      if (event.type === 'os.boot-started') boot += 1;
      continue;
    }
    if (stop && !belongsToStop(stop, event)) writeStopped();
    if (event.type === 'os.boot-started') boot += 1;
    if (event.type === 'os.unit-stopped') {
      write(event, 0, LINES_BEFORE_THE_END);
      stop = event;
    } else write(event, 0);
  }
  writeStopped();
  return lines;
}

/**
 * The journal of a host, oldest first, starting at index `fromEvent` of `world.events`. The warnings of pvestatd have
 * no events, and start after the time `afterMs`.
 */
export function journalOf(
  world: World,
  host: string,
  fromEvent = 0,
  afterMs = world.events[fromEvent - 1]?.atMs ?? Number.NEGATIVE_INFINITY,
): readonly JournalLine[] {
  const lines = fromEvent < world.events.length ? eventLines(world, host, fromEvent) : [];
  const source = { unit: 'pvestatd', identifier: 'pvestatd', priority: PRIORITY.warning };
  const warnings = loggedWarnings(world, host, afterMs).map((warning) => ({ ...source, ...warning }));
  return warnings.length === 0 ? lines : [...warnings, ...lines].sort((a, b) => a.atMs - b.atMs);
}
