/**
 * The exam's client log: a read-only file that records when each guest was reachable from outside the cluster. Its
 * content is generated from the simulation state.
 */
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { localFileSystem } from '#simulator/os/files/filesystem.ts';
import { placeFile } from '#simulator/os/files/local-space.ts';
import type { FileSystem } from '#simulator/os/types.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { CLIENT_LOG } from './client-log-location.ts';
import { deviceFileSystem } from './devices.ts';
import type { ShellContext, ShellWorld } from './types.ts';

interface Line {
  readonly atMs: number;
  readonly text: string;
}

function guestLines(world: ShellWorld, vmid: string): readonly Line[] {
  return answeredSpans(world, vmid).flatMap(({ host, sinceMs, untilAtMs }) => {
    const lost = world.guests.lostData[vmid]?.find(({ foundAtMs }) => foundAtMs === sinceMs);
    return [
      { atMs: sinceMs, text: `${vmid} UP   on ${host}` },
      ...(lost
        ? [{ atMs: sinceMs, text: `${vmid} data lost since ${epochSecondsOf(world, lost.fromMs)}` }]
        : []),
      ...(untilAtMs === undefined ? [] : [{ atMs: untilAtMs, text: `${vmid} DOWN on ${host}` }]),
    ];
  });
}

function allLines(world: ShellWorld): readonly Line[] {
  return Object.keys(world.guests.answering)
    .flatMap((vmid) => guestLines(world, vmid))
    .sort((a, b) => a.atMs - b.atMs);
}

function logText(world: ShellWorld): string {
  const lines = allLines(world).map(({ atMs, text }) => `${epochSecondsOf(world, atMs)} ${text}\n`);
  return `# seconds since 1970, guest, state\n${lines.join('')}`;
}

/** Adds the directory entry, so that `ls` and Tab find the log. */
export function installClientLog(world: ShellWorld): void {
  const files = world.os[CLIENT_LOG.host]?.files;
  if (!files) return;
  placeFile(files, CLIENT_LOG.path, {
    kind: 'file',
    content: '',
    mode: 0o444,
    owner: 'root',
    group: 'root',
    modifiedAtMs: 0,
  });
}

export const isClientLog = (world: ShellWorld, host: string, path: string) =>
  world.shell.isExam === true && host === CLIENT_LOG.host && path === CLIENT_LOG.path;

export const clientLogFileSystem: FileSystem<ShellContext> = {
  ...deviceFileSystem,
  stat(ctx, host, path, followLink) {
    const entry = localFileSystem.stat(ctx, host, path, followLink);
    if (!entry.ok) return entry;
    const content = logText(ctx.world);
    const modifiedAtMs = allLines(ctx.world).at(-1)?.atMs ?? 0;
    return { ok: true, value: { ...entry.value, content, sizeBytes: content.length, modifiedAtMs } };
  },
  list: () => ({ ok: false, errno: 'ENOTDIR' }),
  read: ({ world }) => ({ ok: true, value: logText(world) }),
};
