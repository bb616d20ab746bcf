/** The operating system of a host as far as the course needs it: units, files, packages, boot. */
import type { DiskFileSystem, FileNode, HardwareWorld } from '../hardware/types.ts';
import type { GuestWorkload } from './guest-workload.ts';

export type { FileNode } from '../hardware/types.ts';

/** The action that follows a service's stop; `nothing` if only that service is being stopped. */
export type AfterStop = 'power-off' | 'reboot' | 'nothing';

export interface UnitState {
  readonly name: string;
  readonly description: string;
  /** Whether the unit starts at boot. */
  enabled: boolean;
  active: 'active' | 'activating' | 'deactivating' | 'inactive' | 'failed';
  /** Process id while active. */
  pid?: number;
  /** The virtual time of the last change of `active`. */
  sinceMs: number;
  /** Why it failed, as systemd names it: `exit-code`, `signal`. */
  result?: string;
  /** It was asked to stop, and is finishing its work first. */
  isEndingWork?: boolean;
}

/** A mounted disk file system. */
export interface DiskMount {
  /** Path of its device. */
  readonly source: string;
  readonly target: string;
  readonly type: DiskFileSystem['type'];
  /** The files that the mount hides. */
  readonly hidden: Readonly<Record<string, FileNode>>;
}

/** A bind mount. */
export interface BindMount {
  readonly at: string;
  readonly source: string;
}

/** Lower-case keyword of sshd_config → its effective values. */
export type SshdSettings = Readonly<Record<string, readonly string[]>>;

/** A lock that a process holds (see locks.ts). */
export interface HeldLock {
  /** The path of a lock file, or the name of a ZFS object (see zfs/dataset/in-transfer.ts). */
  readonly name: string;
  readonly pid: number;
  readonly sinceMs: number;
  /** `shared` excludes only exclusive holders. `wanted` is not held yet: the process waits for it. */
  readonly mode?: 'shared' | 'wanted';
  /** The command line that `ps` shows for a process that is no task worker. */
  readonly command?: string;
  /** The tag under which `zfs holds` lists it. */
  readonly tag?: string;
}

export interface OsHost {
  /** The kernel's host name: read from /etc/hostname at boot, and changeable at run time. */
  hostname: string;
  /** The version that `pveversion` reports; undefined on a plain Debian host. */
  readonly pveVersion?: string;
  boot: 'off' | 'booting' | 'up' | 'shutting-down';
  /** The virtual time at which the last boot began. */
  upSinceMs: number;
  /** Counts boots; a boot id is made from it. */
  bootCount: number;
  /** Why the current boot is stuck: the firmware finds no boot loader, or the root pool cannot be imported. */
  bootProblem?: 'no-boot-device' | 'no-root';
  /** With root on ZFS: the pool, and the module parameters that the initramfs was built with. */
  zfsRoot?: { readonly poolGuid: string; readonly parameters: Readonly<Record<string, number>> };
  /** With root on ZFS: set while the root dataset has no space left. */
  isRootDatasetFull?: true;
  nextPid: number;
  units: Record<string, UnitState>;
  /** The locks that running processes hold; absent = none. */
  locks?: readonly HeldLock[];
  /**
   * Files by absolute path, except `/etc/pve`, which belongs to pmxcfs. Change them only through `placeFile` and
   * `dropFile`, which track the space used.
   */
  files: Readonly<Record<string, FileNode>>;
  /** The space available for files. Defaults to the space that the installed system leaves free on the root disk. */
  roomBytes?: number;
  /** Mounted file systems of disks, in the order in which they were mounted; absent = none. */
  mounts?: readonly DiskMount[];
  /** Bind mounts of directories and images, if any. */
  binds?: readonly BindMount[];
  /** Files that running guests write to as their disks, by path; absent = none. */
  guestImages?: Record<
    string,
    GuestWorkload & { /** On a storage server: the node that runs the guest. */ readonly client?: string }
  >;
  /** Installed package → version. */
  packages: Record<string, string>;
  /** The settings that sshd read at its last start or reload. */
  sshd?: SshdSettings;
  /** root's password, for `ssh` and `pvecm add`. */
  rootPassword: string;
  timezone: string;
}

export interface OsWorld extends HardwareWorld {
  os: Record<string, OsHost>;
}

/** Errno names as programs print them through strerror. */
export type Errno =
  | 'ENOENT'
  /** Not a real errno: a real host has this file, the simulator does not. */
  | 'ENOTSIM'
  | 'EACCES'
  | 'EPERM'
  | 'EEXIST'
  | 'ENOTDIR'
  | 'EISDIR'
  | 'ENOTEMPTY'
  | 'EFBIG'
  | 'ENOSPC'
  | 'ENOSYS'
  | 'EINVAL'
  | 'ELOOP'
  | 'EIO'
  | 'EROFS'
  | 'EBUSY'
  | 'ENOTCONN'
  | 'EDQUOT'
  | 'ENXIO'
  | 'EOPNOTSUPP'
  | 'EXDEV'
  | 'ENOTTY';

export type FileResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly errno: Errno };

/** The result of `stat` for one path. */
export interface FileStat extends FileNode {
  readonly path: string;
  readonly sizeBytes: number;
  /** Allocated 512-byte blocks. Defaults to the size rounded up to 4 KiB. */
  readonly blocks?: number;
  readonly inode: number;
  readonly links: number;
  /** Set for a device node, whose `kind` is `file`. */
  readonly device?: DeviceNumber;
}

export interface DeviceNumber {
  readonly kind: 'block' | 'character';
  readonly major: number;
  readonly minor: number;
}

/**
 * A file system as seen from one host. The local one (os/files/filesystem.ts) and `/etc/pve` (pmxcfs/) both implement this
 * interface, and the shell picks one by path. Paths are absolute and normalised, and include the mount point.
 */
export interface FileSystem<C> {
  /**
   * Returns the size of the backing disk image, from which an operation's cost is estimated. Only image file systems
   * have it, because their cost grows with the whole content.
   */
  imageSize?(ctx: C, host: string): { readonly files: number; readonly characters: number };
  stat(ctx: C, host: string, path: string, followLink: boolean): FileResult<FileStat>;
  list(ctx: C, host: string, path: string): FileResult<readonly string[]>;
  read(ctx: C, host: string, path: string): FileResult<string>;
  /** Writes or appends to a file, creating it if necessary. */
  write(ctx: C, host: string, path: string, text: string, append: boolean): FileResult<void>;
  /** Overwrites from byte `at`, without truncating. Returns the number of bytes written. */
  writeAt(ctx: C, host: string, path: string, at: number, part: string): FileResult<number>;
  /** Truncates a file or extends it with a hole, creating it if necessary. */
  resize(ctx: C, host: string, path: string, sizeBytes: number): FileResult<void>;
  /** Makes `to` share the blocks of `from`; returns undefined if these two cannot. Absent if cloning is unsupported. */
  clone?(ctx: C, host: string, from: string, to: string): FileResult<void> | undefined;
  makeDirectory(ctx: C, host: string, path: string): FileResult<void>;
  remove(ctx: C, host: string, path: string): FileResult<void>;
  rename(ctx: C, host: string, from: string, to: string): FileResult<void>;
  setTimes(ctx: C, host: string, path: string): FileResult<void>;
  chmod(ctx: C, host: string, path: string, mode: number): FileResult<void>;
  symlink(ctx: C, host: string, target: string, path: string): FileResult<void>;
}
