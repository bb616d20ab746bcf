/** Where the cluster file system is mounted. */
export const MOUNT_POINT = '/etc/pve';

/** The symlinks at the top of /etc/pve, which point into the local node's directory. */
const LOCAL_LINKS: Readonly<Record<string, (host: string) => string>> = {
  local: (host) => `nodes/${host}`,
  'qemu-server': (host) => `nodes/${host}/qemu-server`,
  lxc: (host) => `nodes/${host}/lxc`,
  openvz: (host) => `nodes/${host}/openvz`,
};

export const LINK_NAMES: readonly string[] = Object.keys(LOCAL_LINKS);

/** Whether an absolute path is the mount point or below it. */
export function isBelowMountPoint(path: string): boolean {
  return path === MOUNT_POINT || path.startsWith(`${MOUNT_POINT}/`);
}

/** Path relative to the mount point: '' for the mount point itself. */
export function relativePath(path: string): string {
  return path.slice(MOUNT_POINT.length + 1);
}

/** The target of a symlink at the top of /etc/pve, such as `local`, on this host; undefined for any other path. */
export function linkTarget(host: string, path: string): string | undefined {
  return Object.hasOwn(LOCAL_LINKS, path) ? LOCAL_LINKS[path]?.(host) : undefined;
}

/**
 * Resolves a symlink in the first component of a path. If that is the only component, it is resolved only with
 * `followLast`.
 */
export function resolveLinks(host: string, path: string, followLast: boolean): string {
  const slash = path.indexOf('/');
  const first = slash < 0 ? path : path.slice(0, slash);
  const target = linkTarget(host, first);
  if (target === undefined || (slash < 0 && !followLast)) return path;
  return slash < 0 ? target : target + path.slice(slash);
}

/** Whether a path is in a `priv` directory, which only root can access. */
export function isPrivate(path: string): boolean {
  return path === 'priv' || path.startsWith('priv/') || /^nodes\/[^/]+\/priv(\/|$)/.test(path);
}
