/**
 * Finds changes and damage that would affect a real node but have no effect in the simulator, so that the terminal
 * can point this out.
 */

import { guestConfig } from '#simulator/guests/config.ts';
import { attachedDisks } from '#simulator/guests/disks.ts';
import { memoize } from '#simulator/kernel/memoize.ts';
import { localFileSystem } from '#simulator/os/files/filesystem.ts';
import { isRootFull } from '#simulator/os/files/local-space.ts';
import { isWritable, runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { writeWithoutSpace } from '#simulator/storage/guest-writes.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { expandNames } from '../not-simulated.ts';
import type { ShellContext } from '../types.ts';

/** Files that a real node reads at boot or login, but a simulated one does not. */
const UNREAD_FILES = expandNames('/etc/fstab /root/.{bashrc,profile}');
const REQUIRED_PATHS = expandNames('/etc/{fstab,passwd} /var/lib/pve-cluster/backup /var/log/pve/tasks');
/** Drop-in directories, each with a pattern for the file names that the simulator ignores there. */
const DROP_INS = Object.entries({
  '/etc/apt/sources.list.d': /\.list$/,
  '/etc/modprobe.d': /(?<!^zfs)\.conf$/,
  '/etc/systemd/system': /\.(?:d|mount|service|timer)$/,
});
const PEM = /^-----BEGIN [A-Z ]+-----\n[\w+/=\n]+-----END [A-Z ]+-----\n?$/;
const checkPem = memoize((text) => ({ isValid: PEM.test(text) }));
const certificatePaths = memoize((host) => ({
  required: expandNames(
    `nodes/${host}/pve-ssl.{key,pem} pve-root-ca.pem pve-www.key authkey.pub priv/authkey.key`,
  ),
  custom: expandNames(`nodes/${host}/pveproxy-ssl.{key,pem}`),
}));

function changedFiles(ctx: ShellContext, host: string): string[] {
  const files = ctx.world.os[host]?.files ?? {};
  const added = DROP_INS.flatMap(([directory, pattern]) => {
    const names = localFileSystem.list(ctx, host, directory);
    return names.ok
      ? names.value.filter((name) => pattern.test(name)).map((name) => `${directory}/${name}`)
      : [];
  });
  // Files written by the installer have negative modification times.
  return [...UNREAD_FILES, ...added].filter(
    (path) => files[path] && files[path].kind !== 'symlink' && files[path].modifiedAtMs >= 0,
  );
}

function damagedCertificates({ world }: ShellContext, host: string): string[] {
  const entries = runningPmxcfs(world, host)?.pmxcfs.database.entries;
  // A node that joins gets its certificate only once it is quorate.
  if (!entries?.[`nodes/${host}`] || !isWritable(world, host)) return [];
  // A host that runs pmxcfs without the rest of Proxmox VE never had certificates.
  if (!entries['pve-root-ca.pem'] && !entries['priv/pve-root-ca.key']) return [];
  const { required, custom } = certificatePaths(host);
  return [
    ...required
      .filter((path) => !checkPem(entries[path]?.content ?? '').isValid)
      .map((path) => `missing or damaged /etc/pve/${path}`),
    ...custom.filter((path) => entries[path]).map((path) => `/etc/pve/${path}`),
  ];
}

function damagedNode({ world }: ShellContext, host: string): string[] {
  const os = world.os[host];
  if (!os || !runningPmxcfs(world, host)) return [];
  const found = REQUIRED_PATHS.filter((path) => !os.files[path]).map((path) => `missing ${path}`);
  if (isRootFull(world, host))
    found.push(`${host}: failures of services other than pve-cluster on a full root file system`);
  if (os.hostname.split('.')[0] !== host) found.push(`${host}: new node name in /etc/pve`);
  return found;
}

function unusableVolumes({ world }: ShellContext, host: string): string[] {
  return Object.values(world.zfs[host]?.pools ?? {})
    .flatMap(({ content }) => Object.entries(content.datasets))
    .filter(
      ([name, { properties }]) =>
        /\/vm-\d+-/.test(name) && (properties.readonly === 'on' || properties.volmode === 'none'),
    )
    .map(([name]) => `${name}: VM start failure from readonly or volmode`);
}

/**
 * Lists disks with I/O errors under an OSD or ext4. In the simulator, only ZFS and programs that open the device
 * react to such errors.
 */
function unnoticedDiskErrors({ world }: ShellContext, host: string): string[] {
  return (world.hardware.hosts[host]?.disks ?? [])
    .filter(
      (disk) => (disk.readErrorPercent || disk.writeErrorPercent) && (disk.isOsd || disk.fileSystems?.length),
    )
    .map((disk) => `${host}: I/O errors of ${disk.device} under ${disk.isOsd ? 'an OSD' : 'ext4'}`);
}

/** Lists the data disks that have no space left. A simulated VM writes only to its system disk, and so keeps running. */
function fullDataDisks(ctx: ShellContext, host: string): string[] {
  return Object.values(ctx.world.guests.running[host] ?? {})
    .filter(({ type, disk, isHanging }) => type === 'qemu' && disk !== undefined && !isHanging)
    .flatMap(({ vmid, disk = '' }) =>
      attachedDisks(guestConfig(ctx.world, host, 'qemu', vmid) ?? {})
        .filter(({ key, volume }) => !/^(?:efi|tpm)/.test(key) && storageOf(volume) !== storageOf(disk))
        .filter(({ volume }) => writeWithoutSpace(ctx, host, volume))
        .map(({ key }) => `VM ${vmid}: halt on a write to data disk ${key}, whose storage is full`),
    );
}

function overwrittenOsds({ world }: ShellContext, host: string): string[] {
  return (world.hardware.hosts[host]?.disks ?? [])
    .filter((disk) => disk.isOsdOverwritten)
    .map((disk) => `${host}: overwriting the OSD on ${disk.device}`);
}

/** Returns a short description of each change on the host whose effect is not simulated. */
export function ignoredDamage(ctx: ShellContext, host: string): string[] {
  return [
    changedFiles,
    damagedCertificates,
    damagedNode,
    unusableVolumes,
    fullDataDisks,
    unnoticedDiskErrors,
    overwrittenOsds,
  ].flatMap((find) => find(ctx, host));
}
