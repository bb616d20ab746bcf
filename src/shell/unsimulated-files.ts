/** Files of a real host that are not simulated. Do not list simulated files here, because users can delete those. */

import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { disksOf } from '#simulator/hardware/disks.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { readSections } from '#simulator/pmxcfs/section-config.ts';
import { volumeAt } from '#simulator/zfs/dataset/volume-device.ts';
import { expandNames, isListed } from './not-simulated.ts';

const DEBIAN_FILES = `
  /boot/{System.map-*,config-*,efi,grub*,initrd.img-*,vmlinuz-*}
  /dev/{console,disk/by-label*,disk/by-path*,disk/by-uuid*,fd*,fuse,kmsg,net*,ptmx,pts*,rtc*,shm,tty1,ttyS0}
  /etc/{aliases,alternatives*,apparmor*,bash.bashrc,chrony*,cron.*,crontab,environment,group,grub.d*}
  /etc/{hosts.allow,hosts.deny,init.d*,initramfs-tools*,inputrc,locale.gen,login.defs,logrotate.*}
  /etc/{modules,modules-load.d,mtab,nanorc,nsswitch.conf,pam.d*,profile,profile.d,security*,services}
  /etc/{shadow,shells,skel,ssl*,subgid,subuid,sysctl.d,udev*}
  /etc/apt/{apt.conf.d*,preferences.d,trusted.gpg.d*}
  /etc/default/{grub,grub.d*,keyboard,locale,networking,ssh} /etc/network/if-*
  /etc/ssh/{moduli,ssh_config,ssh_host_ecdsa*}
  /etc/systemd/{journald.conf,logind.conf,network,system.conf} /lib /lib/* /lib64 /media
  /proc/{1,1/*,buddyinfo,cgroups,cmdline,devices,diskstats,filesystems,interrupts,iomem,modules,mounts}
  /proc/{net*,pressure*,self*,slabinfo,stat,sysrq-trigger,vmstat,zoneinfo} /proc/sys/{fs,kernel,net,vm}*
  /run/{log,network,systemd,udev}* /sys/{bus,class,dev,firmware,fs,kernel,power}*
  /usr/{bin/*,include,lib/*,libexec*,local,local/bin,local/sbin,sbin/*,share/*,src}
  /var/{backups,cache/apt*,lock,spool/cron*} /var/lib/{apt,chrony,dpkg,systemd}*
  /var/log/{README,alternatives.log,apt*,btmp,chrony,dpkg.log,lastlog,private,wtmp,wtmp.db}
  /dev/{block*,bus*,char*,cpu*,hugepages,input*,log,loop-control,mapper/control,mem,mqueue,tty0}
  /dev/loop{0,1,2,3,4,5,6,7}
  /etc/{adduser.conf,bash_completion*,ca-certificates*,dbus-1*,dhcp*,dpkg*,gai.conf,gshadow,host.conf,issue.net}
  /etc/{ld.so.*,mailname,manpath.config,mke2fs.conf,networks,perl*,protocols,python3*,rpc,terminfo,tmpfiles.d}
  /etc/rc{0,1,2,3,4,5,6,S}.d* /etc/{update-motd.d*,vim*,wgetrc} /etc/default/{chrony,console-setup,cron,useradd}
  /etc/{apt/keyrings,ssh/ssh_config.d,systemd/user*,systemd/sleep.conf} /lost+found
  /proc/{acpi*,bus*,consoles,crypto,driver*,ioports,irq*,kallsyms,kcore,kmsg,locks,mdstat,misc,scsi*,softirqs}
  /run/{chrony*,dbus*,sshd,sshd.pid,user*} /sys/module/{ahci,bridge,fuse,ixgbe,libata,nvme,scsi_mod,sd_mod}*
  /usr/local/{etc,include,lib,man,share,src} /var/{cache/debconf*,cache/man*,lib/wtmpdb*,local,opt}`;

const NODE_FILES = `
  /dev/vhost-net /etc/{fuse.conf,network/ifupdown2*,network/run,samba*} /etc/default/{lxc*,smartmontools}
  /root/.forward /sys/module/{dm_mod,tun,veth,vhost}* /var/lib/{nfs,postfix,smartmontools}* /var/spool/postfix*
  /dev/{kvm,watchdog,watchdog0,zfs}
  /etc/{iscsi*,kernel/cmdline,kernel/post*,ksmtuned.conf,lvm*,lxc*,postfix*,smartd.conf,vzdump.conf}
  /etc/default/{corosync,pve-ha-manager,zfs} /etc/modprobe.d/pve-blacklist.conf
  /etc/zfs/{zed.d,zpool.d}* /proc/spl/kstat/zfs/* /run/lock/{lxc,pve-manager,qemu-server}* /var/lock/*
  /run/watchdog-mux.sock /sys/module/{kvm*,softdog*,spl*,zfs/version}
  /var/lib/{lxc,lxcfs*,pve-firewall,pve-manager*,qemu-server,rrdcached*} /var/lib/pve-cluster/config.db*
  /etc/ceph /run/{corosync.pid,pve-cluster.pid,pvedaemon.pid,pveproxy*,pvestatd.pid} /var/lib/ceph
  /var/log/{ceph*,corosync,ifupdown2*,lxc,pve-firewall.log,pveam.log,pveproxy*}`;

const RSYSLOG_FILES = '/var/log/{auth.log,daemon.log,kern.log,messages,syslog}';

/** Files below `/sys/block/DISK/` that are not simulated. */
const DISK_ATTRIBUTES = `
  dev device device/{model,rescan,serial,state,timeout,vendor} holders queue/* removable ro slaves stat wwid`;

/** ZFS module parameters from zfs(4) that are not simulated. */
const ZFS_PARAMETERS = `
  {brt,dbuf,ddt,dmu,l2arc,metaslab,raidz,spa,vdev,zap,zfetch,zil,zio,zstd,zvol}_* ignore_hole_birth
  zfs_arc_{average_blocksize,dnode_*,evict*,grow_retry,lotsfree_percent,meta_*,min_pre*,pc_percent}
  zfs_arc_{prune_task_threads,shrink*,sys_free}
  zfs_{abd,admin,async,autoimport,bclone,checksum,commit,compressed,condense,dbgmsg,deadman,dedup}_*
  zfs_{delay,delete,dio,dirty,dmu,expire,fletcher,free,history,immediate,initialize,livelist,lua,max}_*
  zfs_{metaslab,mg,multihost,no,nopwrite,prefetch,read,rebuild,recv,removal,remove,resilver,scan}_*
  zfs_{scrub,send,slow,special,sync,trim,txg,unflushed,vdev,zevent,zil}_*
  zfs_{flags,nocacheflush,recover}`;

/** Files that exist only while a process runs, or once Ceph is configured. */
function isRuntimeFile(world: World, host: string, path: string): boolean {
  const guests = world.guests.running[host] ?? {};
  const units = world.os[host]?.units ?? {};
  const pid = /^\/proc\/(\d+)(?:\/|$)/.exec(path)?.[1];
  if (pid) return Object.values({ ...guests, ...units }).some((each) => each.pid === Number(pid));
  const vmid = /^\/run\/qemu-server\/(\d+)\.(?:qmp|vnc)$/.exec(path)?.[1];
  if (vmid) return guests[vmid]?.type === 'qemu';
  const unit = /^\/run\/(corosync-q\w+)/.exec(path)?.[1];
  if (unit) return units[unit]?.active === 'active';
  return (
    isListed('/{etc,run,var/lib}/ceph/* /dev/rbd*', path) && readText(world, host, 'ceph.conf') !== undefined
  );
}

let namedFiles: readonly string[] | undefined;

/** The listed paths whose whole name is known. Not every host has all of them; see `isUnsimulatedFile`. */
export function listedFiles(): readonly string[] {
  namedFiles ??= expandNames(`${NODE_FILES} ${DEBIAN_FILES} ${RSYSLOG_FILES}`)
    .filter((entry) => !/(?:[-./]|\/post|_ecdsa)\*$/.test(entry))
    .map((entry) => entry.replace(/\*$/, ''));
  return namedFiles;
}

/** Whether a real host would have a file at this absolute path, where the simulator has none. */
export function isUnsimulatedFile(world: World, host: string, path: string): boolean {
  const machine = world.hardware.hosts[host];
  const [, device, attribute = ''] = /^\/sys\/block\/(\w+)\/(.*)/.exec(path) ?? [];
  if (device)
    return (
      disksOf(world, host).some((disk) => disk.device === device && !disk.isPulled) &&
      isListed(DISK_ATTRIBUTES, attribute)
    );
  const controller = /^\/dev\/nvme\d+$/.test(path) && path.slice('/dev/'.length);
  if (controller)
    return disksOf(world, host).some((disk) => disk.device === `${controller}n1` && !disk.isPulled);
  // A guest's partitions on a ZFS volume: `/dev/zd0p1` or `/dev/zvol/tank/vm-100-disk-0-part1`.
  const volume = /^(\/dev\/z.*?)(?:-part|p)\d+$/.exec(path)?.[1];
  if (volume) return volumeAt(world, host, volume) !== undefined;
  const card = /^\/sys\/class\/net\/([^/]+)/.exec(path)?.[1];
  if (card)
    return (
      /^(lo$|tap|veth|fw)/.test(card) ||
      !!machine?.nics.some(({ name, bridge }) => card === name || card === bridge)
    );
  const resolved = path.replace(/^\/var(?=\/run\/)/, '').replace(/^(?=\/s?bin\/)/, '/usr');
  if (isListed(DEBIAN_FILES, resolved) || isRuntimeFile(world, host, resolved)) return true;
  if (machine?.role !== 'pve') return false;
  // Since Proxmox VE 8, rsyslog is no longer installed.
  if (isListed(RSYSLOG_FILES, path)) return !isPveAtLeast(world.os[host], '8');
  const parameter = /^\/sys\/module\/zfs\/parameters\/(.*)/.exec(path)?.[1];
  if (parameter) return isListed(ZFS_PARAMETERS, parameter);
  const mounted = /^\/mnt\/pve(?:$|\/([^/]+))/.exec(path);
  if (!mounted) return isListed(NODE_FILES, resolved);
  return readSections(readText(world, host, 'storage.cfg') ?? '').some(
    ({ type, id }) => (type === 'cephfs' || type === 'nfs') && id === (mounted[1] ?? id),
  );
}
