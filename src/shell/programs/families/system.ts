/** Programs of the operating system: services, network, packages, time. */

import type { Program } from '../../types.ts';
import { apt, aptGet } from '../apt/apt.ts';
import { dpkg } from '../apt/dpkg.ts';
import { ethtool } from '../network/ethtool.ts';
import { getent } from '../network/getent.ts';
import { ifupdown } from '../network/ifupdown.ts';
import { ip } from '../network/ip.ts';
import { nc } from '../network/nc.ts';
import { ping } from '../network/ping.ts';
import { ss } from '../network/ss.ts';
import { free } from '../processes/free.ts';
import { killall } from '../processes/killall.ts';
import { pgrep, pkill } from '../processes/pgrep.ts';
import { ps } from '../processes/ps.ts';
import { top } from '../processes/top.ts';
import { watch } from '../processes/watch.ts';
import { scp } from '../ssh/scp.ts';
import { ssh } from '../ssh/ssh.ts';
import { sshCopyId } from '../ssh/ssh-copy-id.ts';
import { sshKeygen } from '../ssh/ssh-keygen.ts';
import { sshd } from '../ssh/sshd.ts';
import { dmesg } from '../system/dmesg.ts';
import { explain } from '../system/explain.ts';
import { last } from '../system/last.ts';
import { lscpu } from '../system/lscpu.ts';
import { findmnt, mount, mountpoint, umount } from '../system/mount.ts';
import { updateInitramfs } from '../system/update-initramfs.ts';
import { w, who } from '../system/who.ts';
import { hostnamectl } from '../systemd/hostnamectl.ts';
import { journalctl } from '../systemd/journalctl.ts';
import { halt, poweroff, reboot, shutdown } from '../systemd/power.ts';
import { service } from '../systemd/service.ts';
import { systemctl } from '../systemd/systemctl.ts';
import { timedatectl } from '../systemd/timedatectl.ts';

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
