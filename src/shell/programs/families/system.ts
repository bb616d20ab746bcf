/** Programs of the operating system: services, network, packages, time. */

import type { Program } from '../../types.ts';
import { apt, aptGet } from '../system/apt.ts';
import { dmesg } from '../system/dmesg.ts';
import { dpkg } from '../system/dpkg.ts';
import { ethtool } from '../system/ethtool.ts';
import { explain } from '../system/explain.ts';
import { free } from '../system/free.ts';
import { getent } from '../system/getent.ts';
import { hostnamectl } from '../system/hostnamectl.ts';
import { ifupdown } from '../system/ifupdown.ts';
import { ip } from '../system/ip.ts';
import { journalctl } from '../system/journalctl.ts';
import { killall } from '../system/killall.ts';
import { last } from '../system/last.ts';
import { lscpu } from '../system/lscpu.ts';
import { findmnt, mount, mountpoint, umount } from '../system/mount.ts';
import { nc } from '../system/nc.ts';
import { pgrep, pkill } from '../system/pgrep.ts';
import { ping } from '../system/ping.ts';
import { halt, poweroff, reboot, shutdown } from '../system/power.ts';
import { ps } from '../system/ps.ts';
import { scp } from '../system/scp.ts';
import { service } from '../system/service.ts';
import { ss } from '../system/ss.ts';
import { ssh } from '../system/ssh.ts';
import { sshCopyId } from '../system/ssh-copy-id.ts';
import { sshKeygen } from '../system/ssh-keygen.ts';
import { sshd } from '../system/sshd.ts';
import { systemctl } from '../system/systemctl.ts';
import { timedatectl } from '../system/timedatectl.ts';
import { top } from '../system/top.ts';
import { updateInitramfs } from '../system/update-initramfs.ts';
import { watch } from '../system/watch.ts';
import { w, who } from '../system/who.ts';

export const programs: readonly Program[] = [
  apt,
  aptGet,
  dmesg,
  dpkg,
  ethtool,
  explain,
  findmnt,
  free,
  getent,
  halt,
  hostnamectl,
  ...ifupdown,
  ip,
  journalctl,
  killall,
  last,
  lscpu,
  mount,
  mountpoint,
  nc,
  pgrep,
  ping,
  pkill,
  poweroff,
  ps,
  reboot,
  scp,
  service,
  shutdown,
  ss,
  ssh,
  sshCopyId,
  sshKeygen,
  sshd,
  systemctl,
  timedatectl,
  top,
  umount,
  updateInitramfs,
  w,
  watch,
  who,
];
