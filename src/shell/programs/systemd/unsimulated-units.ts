/** Units that a real host has and the simulator lacks. */
import { mountsOf } from '#simulator/zfs/dataset/mounts.ts';
import { NotSimulated, rejectIfListed } from '../../not-simulated.ts';
import type { Process } from '../../types.ts';
import { findUnit } from './unit-view.ts';

const DEBIAN_UNITS = `
  apparmor apt-daily* chronyd console-setup dbus dbus.socket e2scrub* {fstrim,logrotate,man-db}
  {fstrim,logrotate,man-db}.timer getty@* keyboard-setup kmod rc-local serial-getty@* ssh.socket udev
  user@* {machine,system,user}.slice {boot-efi,dev-hugepages,dev-mqueue,run-lock,tmp}.mount init.scope
  chrony-wait dpkg-db-backup* grub-common modprobe@* sshd-keygen user-runtime-dir@* wtmpdb-*
  systemd-{ask-password-*,binfmt,halt,hostnamed,localed,poweroff,pstore,reboot,timedated,update-utmp*}
  systemd-{fsck*,journal-flush,journald.socket,modules-load,networkd,random-seed,remount-fs}
  systemd-{sysctl,sysusers,tmpfiles-*,udev-settle,udev-trigger,user-sessions}
  {basic,default,emergency,getty,graphical,halt,local-fs,multi-user,network,network-online}.target
  {poweroff,reboot,remote-fs,rescue,shutdown,sleep,sockets,suspend,swap,sysinit,time-sync,timers}.target`;

const PVE_UNITS = `
  dev-pve-swap.swap iscsi iscsid.socket lvm2-lvmpolld* lxc@* nfs-{blkmap,common,utils} rpc-{gssd,statd*} rsync
  blk-availability ceph.target ceph-fuse.target dm-event etc-pve.mount ifupdown2-pre iscsid ksmtuned
  lvm2-monitor lxc lxc-{monitord,net} lxcfs nfs-client.target nftables open-iscsi postfix postfix@*
  proxmox-{boot-cleanup,firewall}
  pve-{container@*,daily-update,daily-update.timer,firewall-commit,lxc-syscalld,manager}
  pve-{query-machine-capabilities,sdn-commit,storage.target} pve{banner,fw-logger,netcommit} qemu.slice
  qmeventd rbdmap rpcbind rpcbind.socket smartd smartmontools zed zfs{,-import,-volumes}.target
  zfs-{import-scan,import@*,load-module,scrub*,share,trim*,volume-wait}`;

const CEPH_UNITS = 'ceph-{mds,mgr,mon,osd}.target ceph-{mds,mgr,mon,volume}@* ceph-crash mnt-pve-*';

/** Throws `NotSimulated` if a name refers to a real unit that is not simulated. */
export function rejectUnsimulatedUnits({ ctx: { world }, host }: Process, names: readonly string[]): void {
  const isNode = world.hardware.hosts[host]?.role === 'pve';
  const hasCeph = Object.keys(world.os[host]?.packages ?? {}).some((name) => name.startsWith('ceph'));
  const scopes = Object.values(world.guests.running[host] ?? {})
    .filter(({ type }) => type === 'qemu')
    .map(({ vmid }) => `${vmid}.scope`);
  const mounts = mountsOf(world, host).map(
    ({ mountpoint }) => `${mountpoint.slice(1).replaceAll('/', '-')}.mount`,
  );
  const list = [DEBIAN_UNITS, ...scopes, ...mounts, isNode ? PVE_UNITS : '', hasCeph ? CEPH_UNITS : ''].join(
    ' ',
  );
  for (const name of names) {
    if (name === '-.mount') throw new NotSimulated(name);
    if (!findUnit(world, host, name)) rejectIfListed(list, name.replace(/\.service$/, ''));
  }
}
