/** `/run/qemu-server`: one pid file for each running VM, rendered from state. */
import { residentVms } from '#simulator/guests/host-memory.ts';
import type { FileResult, FileStat, FileSystem } from '#simulator/os/types.ts';
import { deviceFileSystem } from './devices.ts';
import type { ShellContext } from './types.ts';

export const PID_DIRECTORY = '/run/qemu-server';

function stat({ world }: ShellContext, host: string, path: string): FileResult<FileStat> {
  const vm = residentVms(world, host).find(
    ({ guest }) => path === `${PID_DIRECTORY}/${guest.vmid}.pid`,
  )?.guest;
  if (!vm && path !== PID_DIRECTORY) return { ok: false, errno: 'ENOENT' };
  const content = vm ? `${vm.pid}\n` : '';
  const node = vm
    ? ({ kind: 'file', mode: 0o600, modifiedAtMs: vm.startedAtMs, inode: vm.pid } as const)
    : ({ kind: 'directory', mode: 0o755, modifiedAtMs: world.os[host]?.upSinceMs ?? 0, inode: 1 } as const);
  return {
    ok: true,
    value: {
      ...node,
      content,
      path,
      owner: 'root',
      group: 'root',
      sizeBytes: content.length,
      blocks: 0,
      links: 1,
    },
  };
}

export const pidFileSystem: FileSystem<ShellContext> = {
  ...deviceFileSystem,
  stat,
  list: ({ world }, host, path) =>
    path === PID_DIRECTORY
      ? {
          ok: true,
          value: residentVms(world, host)
            .map(({ guest }) => `${guest.vmid}.pid`)
            .sort(),
        }
      : { ok: false, errno: 'ENOTDIR' },
  read(ctx, host, path) {
    if (path === PID_DIRECTORY) return { ok: false, errno: 'EISDIR' };
    const found = stat(ctx, host, path);
    return found.ok ? { ok: true, value: found.value.content } : found;
  },
  write: () => ({ ok: false, errno: 'ENOTSIM' }),
  remove: () => ({ ok: false, errno: 'ENOTSIM' }),
};
