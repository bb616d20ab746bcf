/** Manual pages that a real host has and the simulator lacks, besides those of its programs. */
import { isListed } from '../../not-simulated.ts';
import { isRealProgram } from '../../session/unsimulated-programs.ts';
import type { Process } from '../../types.ts';

const PAGES = `
  zpool-{add,attach,checkpoint,clear,create,ddtprune,destroy,detach,events,export,features,get,history,import}
  zpool-{initialize,iostat,labelclear,list,offline,online,prefetch,reguid,remove,reopen,replace,resilver,scrub}
  zpool-{set,split,status,sync,trim,upgrade,wait}
  zfs-{allow,bookmark,change-key,clone,create,destroy,diff,get,groupspace,hold,inherit,list,load-key,mount}
  zfs-{mount-generator,program,project,projectspace,promote,receive,recv,redact,release,rename,rewrite,rollback}
  zfs-{send,set,share,snapshot,unallow,unload-key,unmount,unzone,upgrade,userspace,wait,zone}
  {zfs,zpool,vdev}props {zfs,zpool}concepts spl vdev_id vdev_id.conf
  {chrony,corosync,cpu-models,host,journald,logind,logrotate,lvm,nsswitch,pct,qm,resolv,smartd,sysctl}.conf
  {cmap,corosync,cpg,quorum,sam,votequorum}_overview corosync-{qdevice,qnetd} cmap_keys votequorum datacenter.cfg
  ip-{address,link,monitor,neighbour,netns,route,rule} ifupdown-addons-interfaces interfaces
  lvm{cache,raid,report,thin} apt-secure apt_preferences sources.list ssh{,d}_config systemd* udev
  {modprobe,modules-load,sysctl,tmpfiles}.d bash-builtins bootup builtins exports ext4 fstab group hosts nanorc nfs
  os-release services shadow`;

/** Unsimulated pages as `name.section`. The simulator may have a page of the same name in another section. */
const SECTION_PAGES = 'zfs.4 hostname.{5,7} {kill,mount,reboot,stat,sync,umount,uname}.2 {man,regex}.7';

export function isUnsimulatedPage(process: Process, name: string): boolean {
  return isRealProgram(process.ctx, process, name) || isListed(PAGES, name);
}

export function isUnsimulatedInSection(name: string, section: string): boolean {
  return isListed(SECTION_PAGES, `${name}.${section}`);
}
