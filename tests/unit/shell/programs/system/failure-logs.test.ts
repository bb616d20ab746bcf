import { describe, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';
import { REPLICATED_VM } from '../../damage/scripts.ts';

const POOL = `PMX1# zpool create tank mirror sda nvme0n1
  PMX1# dd if=/dev/urandom of=/tank/file bs=1M count=64
  @ advance 10s`;

describe('the kernel log', () => {
  it('shows the disks and links that were there at boot', () => {
    openShell('pair').play(`@ fault power-off PMX1
      @ fault pull-disk PMX1 sdb
      @ fault unplug PMX1 eno3
      @ fault power-on PMX1
      @ advance 1m
      @ fault plug-disk PMX1 sdb
      PMX1# dmesg | head -n -2
      => Command line: BOOT_IMAGE=/boot/vmlinuz-7.0.14-14-pve root=/dev/mapper/pve-root
      => [sda] Attached SCSI disk
      => ZFS: Loaded module v2.4.3-pve1
      => ixgbe 0000:03:00.1 eno2: NIC Link is Up 10 Gbps, Flow Control: RX/TX
      !> [sdb]
      !> eno3: NIC Link
      PMX1# dmesg | tail -1
      => [sdb] Attached SCSI disk`);
  });

  it('shows a lost link on every host when a switch fails, and only once', () => {
    const simulation = openShell('pair').play();
    const { hosts, networks } = simulation.world.hardware;
    const name = networks[hosts.PMX1?.nics[1]?.network ?? '']?.switch;
    simulation.play(`@ fault switch-off ${name}
      @ fault unplug PMX1 eno2
      PMX1# echo "[$(dmesg | grep -c 'eno2: NIC Link is Down')]"
      => [1]
      PMX2# journalctl -k
      => ixgbe 0000:03:00.1 eno2: NIC Link is Down`);
  });

  it('keeps the read errors of a faulted disk through zpool clear and a reboot', () => {
    openShell('pair').play(
      POOL,
      `@ fault disk-errors PMX1 sda 100 0
      PMX1# zpool scrub -w tank
      @ advance 30s
      PMX1# echo "[$(dmesg | grep -c 'I/O error, dev sda, sector .* op 0x0:(READ)')]"
      => [10]
      PMX1# zpool clear tank; zpool events -c; reboot
      @ advance 2m
      PMX1# journalctl -k -b -1
      => zio pool=tank vdev=/dev/sda1 error=5 type=1 offset=
      !> dev nvme0n1
      PMX1# journalctl -u zfs-zed
      => class=io pool='tank' vdev=sda1 size=
      => class=statechange pool='tank' vdev=sda1 vdev_state=FAULTED`,
    );
  });

  it.each([
    ['a redundant disk', 'mirror sda sdb'],
    ['the only disk', 'sda'],
  ])('shows write errors of %s', (_, layout) => {
    openShell('pair').play(`PMX1# zpool create tank ${layout}
      @ fault disk-errors PMX1 sda 0 100
      PMX1# echo text > /tank/file
      @ advance 10s
      PMX1# dmesg -l err
      => I/O error, dev sda
      => op 0x1:(WRITE)`);
  });

  it('shows errors of a disk outside any pool when a program uses it', () => {
    openShell('pair').play(`@ fault disk-errors PMX1 sdc 100 100
      PMX1# dd if=/dev/sdc of=/dev/null skip=8 count=1; dd if=/dev/zero of=/dev/sdc count=1; dmesg
      => error reading '/dev/sdc': Input/output error
      => error writing '/dev/sdc': Input/output error
      => I/O error, dev sdc, sector 8 op 0x0:(READ)
      => I/O error, dev sdc, sector 0 op 0x1:(WRITE)`);
  });

  it.each([
    ['sda', 'ata1: SATA link down', 'sda1'],
    ['nvme0n1', 'nvme0n1: detected capacity change from 1875385008 to 0', 'nvme0n1p1'],
  ])('shows that %s was pulled', (disk, line, partition) => {
    openShell('pair').play(
      POOL,
      `@ fault pull-disk PMX1 ${disk}
      @ advance 5s
      PMX1# journalctl -n 10
      => ${line}
      => zio pool=tank vdev=/dev/${partition} error=5
      => vdev=${partition} vdev_state=REMOVED`,
    );
  });

  it('reports I/O errors under ext4 as not simulated', () => {
    openShell('pair').play(`PMX1# mkfs.ext4 /dev/sdc; mount /dev/sdc /mnt
      @ fault disk-errors PMX1 sdc 100 0
      PMX1# ls /mnt
      => I/O errors of sdc under ext4: not simulated`);
  });

  it('has no lines of zed while it is stopped', () => {
    openShell('pair').play('PMX1# systemctl stop zfs-zed', POOL, 'PMX1# journalctl -t zed\n=> No entries');
  });
});

describe('the log of the SSH server', () => {
  const setting = (line: string) => `sed -i '1i ${line}' /etc/ssh/sshd_config; systemctl reload ssh`;

  it.each([
    ['echo > /root/.ssh/authorized_keys', 'Connection closed by authenticating user root 192.0.2.11 port'],
    ['chmod 777 /root/.ssh', 'Authentication refused: bad ownership or modes for directory /root/.ssh'],
    [setting('PermitRootLogin no'), 'ROOT LOGIN REFUSED FROM 192.0.2.11 port'],
    [setting('AllowUsers admin'), 'User root from 192.0.2.11 not allowed because not listed in AllowUsers'],
    [setting('DenyGroups root'), 'not allowed because a group is listed in DenyGroups'],
  ])('says why replication cannot log in after `%s`', (damage, line) => {
    openShell('pair').play(
      REPLICATED_VM,
      `PMX2# journalctl -u ssh
      !> sshd-session
      PMX2# ${damage}
      @ advance 2s
      PMX1# pvesr run --id 100-0
      PMX2# journalctl -u ssh -t sshd-session
      => ${line}`,
    );
  });

  it('records each wrong password and unknown user', () => {
    openShell('pair').play(`PMX1# ssh bob@PMX2
      PMX1# first
      PMX1# second
      PMX1# third
      PMX2# journalctl -u ssh; echo "[$(journalctl | grep -c 'Failed password for invalid user bob from')]"
      => Invalid user bob from 192.0.2.11 port
      => Connection closed by invalid user bob 192.0.2.11 port
      => [3]`);
  });
});

describe('systemd', () => {
  it('names exit codes', () => {
    openShell('pair').play(`PMX1# echo Nonsense yes >> /etc/ssh/sshd_config; systemctl restart ssh
      PMX1# journalctl -u ssh
      => code=exited, status=255/EXCEPTION
      PMX1# systemctl status ssh | grep 'Main PID'
      => status=255/EXCEPTION`);
  });
});
