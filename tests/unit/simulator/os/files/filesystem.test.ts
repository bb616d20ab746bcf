import { describe, expect, it } from 'vitest';
import type { Host } from '#simulator/hardware/types.ts';
import { createEngine, emptyKernelWorld } from '#simulator/kernel/engine.ts';
import type { Context } from '#simulator/kernel/types.ts';
import { newSystemDisk } from '#simulator/os/disks/system-disk.ts';
import { randomContent } from '#simulator/os/files/content.ts';
import { localFileSystem } from '#simulator/os/files/filesystem.ts';
import { freshTree } from '#simulator/os/files/fresh-tree.ts';
import { rootSpace } from '#simulator/os/files/local-space.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { trixie } from '#simulator/os/pve-releases.ts';
import type { OsWorld } from '#simulator/os/types.ts';

const HOST: Host = {
  name: 'PMX1',
  role: 'pve',
  power: 'on',
  poweredOnAtMs: 0,
  memoryBytes: 2 ** 34,
  nics: [
    { name: 'eno1', network: 'lan', address: '192.0.2.11', prefixLength: 24, mac: '', cable: 'plugged' },
  ],
  disks: [],
  systemDisk: newSystemDisk({ name: 'PMX1', role: 'pve', disks: [] }, '9.2'),
};

/** Creates a context for a World with one host, at a simulated time of 5 seconds. */
function context(): Context<OsWorld> {
  const os = {
    hostname: 'PMX1',
    boot: 'up' as const,
    upSinceMs: 0,
    bootCount: 1,
    nextPid: 1,
    units: {},
    files: freshTree(HOST, { hostname: 'PMX1', timezone: 'Europe/Berlin' }, trixie),
    packages: {},
    rootPassword: '',
    timezone: 'Europe/Berlin',
  };
  const hardware = {
    hosts: { PMX1: HOST },
    networks: {},
    switches: {},
    feeds: {},
    pathCuts: [],
    latencyMs: {},
  };
  const world: OsWorld = { ...emptyKernelWorld(1, 0), hardware, os: { PMX1: os } };
  createEngine<OsWorld>(world, []).runUntil(5000);
  const none = () => 0;
  return {
    world,
    nowMs: 5000,
    emit: none,
    because: (_, act) => act(),
    schedule: none,
    cancel: none,
    randomInt: none,
  };
}

const { read, write, list, stat, makeDirectory, remove, rename, symlink, chmod, setTimes } = localFileSystem;

describe('the local file system', () => {
  it('holds what a freshly installed node has', () => {
    const ctx = context();
    expect(read(ctx, 'PMX1', '/etc/hostname')).toEqual({ ok: true, value: 'PMX1\n' });
    expect(read(ctx, 'PMX1', '/etc/hosts')).toMatchObject({
      value: expect.stringContaining('192.0.2.11 PMX1.example.net PMX1'),
    });
    expect(read(ctx, 'PMX1', '/etc/os-release')).toMatchObject({ value: expect.stringContaining('trixie') });
    expect(read(ctx, 'PMX1', '/etc/network/interfaces')).toMatchObject({
      value: expect.stringContaining('bridge-ports eno1'),
    });
    expect(stat(ctx, 'PMX1', '/root', true)).toMatchObject({ value: { kind: 'directory', mode: 0o700 } });
  });

  it('writes, appends, and reports size and modification time', () => {
    const ctx = context();
    write(ctx, 'PMX1', '/root/f', 'grün', false);
    write(ctx, 'PMX1', '/root/f', '!', true);
    expect(read(ctx, 'PMX1', '/root/f')).toEqual({ ok: true, value: 'grün!' });
    expect(stat(ctx, 'PMX1', '/root/f', true)).toMatchObject({
      value: { sizeBytes: 6, modifiedAtMs: 5000, mode: 0o644 },
    });
    expect(stat(ctx, 'PMX1', '/root', true)).toMatchObject({ value: { modifiedAtMs: 5000 } });
  });

  it('fails with the Linux error codes', () => {
    const ctx = context();
    const errno = (result: { ok: boolean; errno?: string }) => result.errno;
    expect(errno(read(ctx, 'PMX1', '/no'))).toBe('ENOENT');
    expect(errno(read(ctx, 'PMX1', '/etc'))).toBe('EISDIR');
    expect(errno(list(ctx, 'PMX1', '/etc/hosts'))).toBe('ENOTDIR');
    expect(errno(read(ctx, 'PMX1', '/etc/hosts/x'))).toBe('ENOTDIR');
    expect(errno(write(ctx, 'PMX1', '/no/f', '', false))).toBe('ENOENT');
    expect(errno(write(ctx, 'PMX1', '/etc', '', false))).toBe('EISDIR');
    expect(errno(makeDirectory(ctx, 'PMX1', '/etc'))).toBe('EEXIST');
    expect(errno(makeDirectory(ctx, 'PMX1', '/a/b'))).toBe('ENOENT');
    expect(errno(remove(ctx, 'PMX1', '/etc'))).toBe('ENOTEMPTY');
    expect(errno(remove(ctx, 'PMX1', '/'))).toBe('EBUSY');
    expect(errno(rename(ctx, 'PMX1', '/etc', '/etc/x'))).toBe('EINVAL');
    expect(errno(rename(ctx, 'PMX1', '/etc/hosts', '/root'))).toBe('EISDIR');
    expect(errno(rename(ctx, 'PMX1', '/root', '/etc/hosts'))).toBe('ENOTDIR');
    expect(errno(chmod(ctx, 'PMX1', '/no', 0o600))).toBe('ENOENT');
    expect(errno(setTimes(ctx, 'PMX1', '/no'))).toBe('ENOENT');
  });

  it('renames directories with their contents', () => {
    const ctx = context();
    makeDirectory(ctx, 'PMX1', '/root/a');
    write(ctx, 'PMX1', '/root/a/f', 'x', false);
    expect(rename(ctx, 'PMX1', '/root/a', '/root/b').ok).toBe(true);
    expect(list(ctx, 'PMX1', '/root/b')).toEqual({ ok: true, value: ['f'] });
    expect(stat(ctx, 'PMX1', '/root/a', true).ok).toBe(false);
  });

  it('follows symbolic links, and fails with ELOOP on a cycle', () => {
    const ctx = context();
    symlink(ctx, 'PMX1', '../etc', '/root/l');
    expect(read(ctx, 'PMX1', '/root/l/hostname')).toEqual({ ok: true, value: 'PMX1\n' });
    expect(stat(ctx, 'PMX1', '/root/l', false)).toMatchObject({ value: { kind: 'symlink', sizeBytes: 6 } });
    symlink(ctx, 'PMX1', '/root/y', '/root/x');
    symlink(ctx, 'PMX1', '/root/x', '/root/y');
    expect(read(ctx, 'PMX1', '/root/x')).toEqual({ ok: false, errno: 'ELOOP' });
  });

  it('tracks the size of a sparse file', () => {
    const ctx = context();
    localFileSystem.resize(ctx, 'PMX1', '/root/d.img', 2 ** 29);
    expect(stat(ctx, 'PMX1', '/root/d.img', true)).toMatchObject({ value: { sizeBytes: 2 ** 29 } });
    localFileSystem.resize(ctx, 'PMX1', '/root/d.img', 0);
    expect(stat(ctx, 'PMX1', '/root/d.img', true)).toMatchObject({ value: { sizeBytes: 0 } });
  });
});

describe('a full disk', () => {
  it('fills the holes of a sparse file only as far as space allows', () => {
    const ctx = context();
    const gib = 2 ** 30;
    const { writeAt, resize } = localFileSystem;
    resize(ctx, 'PMX1', '/root/d.img', 64 * gib);
    write(ctx, 'PMX1', '/root/big', randomContent(1, 0, 20 * gib), false);
    const left = rootSpace(ctx.world, 'PMX1').freeBytes;
    const written = writeAt(ctx, 'PMX1', '/root/d.img', gib, randomContent(2, 0, 20 * gib));
    const bytes = written.ok ? written.value : 0;
    expect(left).toBeGreaterThan(6 * gib);
    expect(bytes).toBeLessThanOrEqual(left);
    expect(bytes).toBeGreaterThan(left - 2 ** 20);
    expect(stat(ctx, 'PMX1', '/root/d.img', true)).toMatchObject({ value: { sizeBytes: 64 * gib } });
    expect(writeAt(ctx, 'PMX1', '/root/d.img', 40 * gib, randomContent(2, 0, gib))).toMatchObject({
      errno: 'ENOSPC',
    });
    // Overwriting allocated data still works.
    expect(writeAt(ctx, 'PMX1', '/root/d.img', gib, randomContent(3, 0, gib))).toMatchObject({ value: gib });
  });
});

describe('paths', () => {
  it.each([
    ['a//b/../c/.', '/x', '/x/a/c'],
    ['/../..', '/x', '/'],
    ['..', '/a/b', '/a'],
    ['', '/a', '/a'],
  ])('%s in %s is %s', (path, directory, expected) => {
    expect(normalise(path, directory)).toBe(expected);
  });
});
