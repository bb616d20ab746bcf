/** The files of a freshly installed host. Only those that users are likely to inspect are included. */

import { usableMemoryBytes } from '../../hardware/memory.ts';
import type { Host, Nic } from '../../hardware/types.ts';
import { hostKeyOf, privateKeyText, rootKeyOf, rsaHostKeyOf } from '../network/ssh-keys.ts';
import type { Debian } from '../pve-releases.ts';
import { guidOf } from '../stable-ids.ts';
import type { FileNode, OsHost } from '../types.ts';
import { randomContent } from './content.ts';

/** The modification time of the installed files: the evening before the scenario begins. */
const INSTALLED_AT_MS = -12 * 3_600_000;
const DOMAIN = 'example.net';
const MIB = 2 ** 20;
const ARC_MIB = { least: 64, most: 16 * 1024 } as const;

const DIRECTORIES = [
  '/',
  '/boot',
  '/dev',
  '/etc',
  '/home',
  '/mnt',
  '/opt',
  '/proc',
  '/run',
  '/srv',
  '/sys',
  '/usr',
  '/var',
  '/etc/apt',
  '/etc/apt/sources.list.d',
  '/etc/default',
  '/etc/network',
  '/etc/network/interfaces.d',
  '/etc/ssh',
  '/etc/systemd',
  '/etc/systemd/system',
  '/usr/bin',
  '/usr/sbin',
  '/usr/share',
  '/usr/share/doc',
  '/var/cache',
  '/var/lib',
  '/var/log',
  '/var/log/journal',
  '/var/mail',
  '/var/spool',
  '/var/tmp',
  '/run/lock',
];

const PVE_DIRECTORIES = [
  '/etc/corosync',
  '/etc/corosync/uidgid.d',
  '/etc/pve',
  '/var/lib/corosync',
  '/var/lib/pve-cluster',
  '/var/lib/pve-cluster/backup',
  '/var/lib/vz',
  '/var/lib/vz/dump',
  '/var/lib/vz/template',
  '/etc/modprobe.d',
  '/var/lib/vz/images',
  '/var/lib/vz/import',
  '/var/lib/vz/private',
  '/var/lib/vz/template/cache',
  '/var/lib/vz/template/iso',
  '/var/log/pve',
  '/var/log/pve/tasks',
];

/** Pre-downloaded templates and ISO images, with their approximate real sizes in bytes. */
const DOWNLOADS = {
  '/var/lib/vz/template/cache/debian-13-standard_13.1-2_amd64.tar.zst': 129_710_398,
  '/var/lib/vz/template/iso/debian-13.1.0-amd64-netinst.iso': 821_035_008,
} as const;

const MOTD = `
The programs included with the Debian GNU/Linux system are free software;
the exact distribution terms for each program are described in the
individual files in /usr/share/doc/*/copyright.

Debian GNU/Linux comes with ABSOLUTELY NO WARRANTY, to the extent
permitted by applicable law.
`;

function osRelease({ number, codename, pointRelease }: Debian): string {
  return `PRETTY_NAME="Debian GNU/Linux ${number} (${codename})"
NAME="Debian GNU/Linux"
VERSION_ID="${number}"
VERSION="${number} (${codename})"
VERSION_CODENAME=${codename}
${number >= 13 ? `DEBIAN_VERSION_FULL=${pointRelease}\n` : ''}ID=debian
HOME_URL="https://www.debian.org/"
SUPPORT_URL="https://www.debian.org/support"
BUG_REPORT_URL="https://bugs.debian.org/"
`;
}

const PASSWD = `root:x:0:0:root:/root:/bin/bash
daemon:x:1:1:daemon:/usr/sbin:/usr/sbin/nologin
bin:x:2:2:bin:/bin:/usr/sbin/nologin
sys:x:3:3:sys:/dev:/usr/sbin/nologin
www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin
nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin
`;

function debianSources({ codename }: Debian): string {
  return `Types: deb
URIs: http://deb.debian.org/debian
Suites: ${codename} ${codename}-updates
Components: main contrib non-free-firmware
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg

Types: deb
URIs: http://security.debian.org/debian-security
Suites: ${codename}-security
Components: main contrib non-free-firmware
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg
`;
}

function pveSources({ codename }: Debian): string {
  return `Types: deb
URIs: http://download.proxmox.com/debian/pve
Suites: ${codename}
Components: pve-no-subscription
Signed-By: /usr/share/keyrings/proxmox-archive-keyring.gpg
`;
}

/** The host properties that affect its files. */
type Machine = Pick<Host, 'nics' | 'role'> & Partial<Pick<Host, 'systemDisk' | 'memoryBytes'>>;

/** The text of `/etc/hosts`, in which the host name resolves to the address of the first network card. */
function hostsFile(host: Machine, hostname: string): string {
  const address = host.nics[0]?.address ?? '127.0.1.1';
  return `127.0.0.1 localhost.localdomain localhost
${address} ${hostname}.${DOMAIN} ${hostname}

# The following lines are desirable for IPv6 capable hosts

::1     ip6-localhost ip6-loopback
fe00::0 ip6-localnet
ff00::0 ip6-mcastprefix
ff02::1 ip6-allnodes
ff02::2 ip6-allrouters
ff02::3 ip6-allhosts
`;
}

/** Router and name server of a network: its first address. */
function gatewayOf(address: string): string {
  return address.replace(/\.\d+$/, '.1');
}

function stanza(name: string, nic: Nic, isManagement: boolean, bridgePort?: string): string {
  const lines = [`iface ${name} inet static`, `\taddress ${nic.address}/${nic.prefixLength}`];
  if (isManagement) lines.push(`\tgateway ${gatewayOf(nic.address)}`);
  if (bridgePort !== undefined)
    lines.push(`\tbridge-ports ${bridgePort}`, '\tbridge-stp off', '\tbridge-fd 0');
  return `auto ${name}\n${lines.join('\n')}\n`;
}

/**
 * The text of `/etc/network/interfaces`. On a Proxmox VE host, the installer makes the first network card the port of
 * `vmbr0`.
 */
function interfacesFile(host: Machine): string {
  const stanzas = host.nics.map((nic, index) => {
    const isManagement = index === 0;
    if (host.role !== 'pve' || !isManagement) return stanza(nic.name, nic, isManagement);
    return `iface ${nic.name} inet manual\n\n${stanza('vmbr0', nic, true, nic.name)}`;
  });
  const source = host.role === 'pve' ? '\nsource /etc/network/interfaces.d/*\n' : '';
  return `auto lo\niface lo inet loopback\n\n${stanzas.join('\n')}${source}`;
}

/** The text of `/etc/fstab`. The Proxmox VE installer refers to logical volumes as `/dev/GROUP/NAME`. */
function mountTable({ systemDisk }: Machine): string {
  const heading = '# <file system> <mount point> <type> <options> <dump> <pass>\n';
  if (!systemDisk) return heading;
  const { group, root, swap } = systemDisk;
  const rootLine = `${group ? `/dev/${group.name}/root` : root} / ext4 errors=remount-ro 0 1\n`;
  if (!group || swap === undefined) return heading + rootLine;
  return `${heading}${rootLine}/dev/${group.name}/swap none swap sw 0 0\nproc /proc proc defaults 0 0\n`;
}

/** The text of `/etc/machine-id`. It is generated at installation, so a container template has none. */
function machineId(hostname: string): string {
  return `${guidOf(`${hostname} machine`).replaceAll('-', '').toLowerCase()}\n`;
}

function file(content: string, mode = 0o644): FileNode {
  return { kind: 'file', content, mode, owner: 'root', group: 'root', modifiedAtMs: INSTALLED_AT_MS };
}

function directory(mode = 0o755): FileNode {
  return { ...file('', mode), kind: 'directory' };
}

function link(target: string): FileNode {
  return { ...file(target, 0o777), kind: 'symlink' };
}

/**
 * The file that limits the ZFS read cache (ARC). Since Proxmox VE 8.1 the installer sets a tenth of the memory,
 * whatever the root file system is.
 */
function zfsOptions({ memoryBytes }: Machine, { number }: Debian): Record<string, FileNode> {
  if (memoryBytes === undefined || number < 12) return {};
  const tenth = Math.round(usableMemoryBytes({ memoryBytes }) / MIB / 10);
  const bytes = Math.min(ARC_MIB.most, Math.max(ARC_MIB.least, tenth)) * MIB;
  return { '/etc/modprobe.d/zfs.conf': file(`options zfs zfs_arc_max=${bytes}\n`) };
}

const SSHD_CONFIG = `Include /etc/ssh/sshd_config.d/*.conf

#Port 22
#ListenAddress 0.0.0.0
PermitRootLogin yes
#PubkeyAuthentication yes
#PasswordAuthentication yes
KbdInteractiveAuthentication no
UsePAM yes
X11Forwarding yes
PrintMotd no
AcceptEnv LANG LC_*
Subsystem sftp /usr/lib/openssh/sftp-server
`;

function sshServerFiles(hostname: string): Record<string, FileNode> {
  return {
    '/etc/ssh/sshd_config': file(SSHD_CONFIG),
    '/etc/ssh/sshd_config.d': directory(),
    '/etc/ssh/ssh_host_ed25519_key': file(privateKeyText(hostKeyOf(hostname)), 0o600),
    '/etc/ssh/ssh_host_rsa_key': file(privateKeyText(rsaHostKeyOf(hostname)), 0o600),
  };
}

function pveFiles(hostname: string, debian: Debian): Record<string, FileNode> {
  return {
    ...Object.fromEntries(PVE_DIRECTORIES.map((path) => [path, directory()])),
    ...Object.fromEntries(
      Object.entries(DOWNLOADS).map(([path, bytes]) => [path, file(randomContent(bytes, 0, bytes))]),
    ),
    '/etc/apt/sources.list.d/proxmox.sources': file(pveSources(debian)),
    '/root/.ssh/authorized_keys': link('/etc/pve/priv/authorized_keys'),
    '/root/.ssh/id_rsa': file(privateKeyText(rootKeyOf(hostname)), 0o600),
    '/root/.ssh/id_rsa.pub': file(`${rootKeyOf(hostname)}\n`),
  };
}

/** Files and directories of a host right after installation; `/etc/pve` is an empty mount point. */
export function freshTree(
  host: Machine,
  os: Pick<OsHost, 'hostname' | 'timezone'>,
  debian: Debian,
): Record<string, FileNode> {
  const links = {
    '/bin': 'usr/bin',
    '/sbin': 'usr/sbin',
    '/var/run': '/run',
    '/etc/localtime': `/usr/share/zoneinfo/${os.timezone}`,
  };
  return {
    ...Object.fromEntries(DIRECTORIES.map((path) => [path, directory()])),
    ...Object.fromEntries(Object.entries(links).map(([path, target]) => [path, link(target)])),
    '/tmp': directory(0o1777),
    '/root': directory(0o700),
    '/root/.ssh': directory(0o700),
    '/root/.bashrc': file('# ~/.bashrc: executed by bash(1) for non-login shells.\n'),
    '/root/.profile': file('# ~/.profile: executed by Bourne-compatible login shells.\n'),
    '/etc/apt/sources.list.d/debian.sources': file(debianSources(debian)),
    '/etc/debian_version': file(`${debian.pointRelease}\n`),
    '/etc/fstab': file(mountTable(host)),
    '/etc/hostname': file(`${os.hostname}\n`),
    '/etc/hosts': file(hostsFile(host, os.hostname)),
    '/etc/issue': file(`Debian GNU/Linux ${debian.number} \\n \\l\n\n`),
    '/etc/motd': file(MOTD),
    '/etc/network/interfaces': file(interfacesFile(host)),
    '/etc/os-release': link('../usr/lib/os-release'),
    '/usr/lib': directory(),
    '/usr/lib/os-release': file(osRelease(debian)),
    '/etc/passwd': file(PASSWD),
    '/etc/resolv.conf': file(
      `search ${DOMAIN}\nnameserver ${gatewayOf(host.nics[0]?.address ?? '127.0.0.1')}\n`,
    ),
    '/etc/ssh/ssh_host_ed25519_key.pub': file(`${hostKeyOf(os.hostname)} root@${os.hostname}\n`),
    '/etc/ssh/ssh_host_rsa_key.pub': file(`${rsaHostKeyOf(os.hostname)} root@${os.hostname}\n`),
    ...(host.nics.length > 0 ? sshServerFiles(os.hostname) : {}),
    '/etc/timezone': file(`${os.timezone}\n`),
    ...(host.memoryBytes !== undefined ? { '/etc/machine-id': file(machineId(os.hostname), 0o444) } : {}),
    ...(host.role === 'pve' ? { ...pveFiles(os.hostname, debian), ...zfsOptions(host, debian) } : {}),
  };
}
