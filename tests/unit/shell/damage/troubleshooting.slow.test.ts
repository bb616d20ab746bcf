/** Typical troubleshooting commands either behave as on a real host or report that they are not simulated. */
import { expect, test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { REPLICATED_VM } from './scripts.ts';

test('a running guest keeps its volume and its pool busy', () => {
  openShell('pair').play(
    REPLICATED_VM,
    `
    PMX1# qm start 100; zfs destroy -r tank/vm-100-disk-0; zpool export -f tank; zpool destroy tank
    => cannot destroy 'tank/vm-100-disk-0': dataset is busy
    => cannot export 'tank': pool is busy
    => cannot destroy 'tank': pool is busy
    PMX2# zfs destroy -r tank/vm-100-disk-0; echo code $?
    => code 0
    PMX1# qm stop 100; zpool export tank; echo code $?
    => code 0`,
  );
});

test('a node that has never had quorum since its boot can be rebooted', () => {
  openShell('pair').play(`
    PMX2# sed -i 's/^192.0.2.12/127.0.1.1/' /etc/hosts; reboot
    @ advance 3m
    PMX2# reboot
    @ advance 3m
    PMX2# journalctl --list-boots
    => -2 `);
});

test('the kernel logs pulled disks and a suspended pool, and the guest resumes without losing data', () => {
  const { world } = openShell('pair').play(`
    PMX1# zpool create tank sda; pvesm add zfspool vmdata --pool tank; qm create 100 --scsi0 vmdata:8; qm start 100
    @ advance 61400ms
    @ fault pull-disk PMX1 sda
    @ advance 1m
    @ fault plug-disk PMX1 sda
    PMX1# zpool clear tank; sleep 10; dmesg
    => [sda] Synchronize Cache(10) failed
    => WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
    => [sda] Attached SCSI disk
    @ fault power-off PMX1
    @ fault pull-disk PMX1 sdb
    @ fault power-on PMX1
    @ advance 3m
    PMX1# journalctl -b -1 -k
    !> [sdb] Synchroniz`);
  expect(world.events.some(({ type }) => type === 'guests.went-on')).toBe(true);
  expect(world.guests.lostData).toEqual({});
});

test('an inactive storage names the reason why its pool does not import', () => {
  openShell('pair').play(`
    PMX1# zpool create tank sda; pvesm add zfspool vmdata --pool tank; zgenhostid -f 0badcafe
    @ fault reset PMX1
    @ advance 3m
    PMX1# pvesm status
    => zfs error: The pool can be imported, use 'zpool import -f'
    !> no such pool available`);
});

test('a VM needs enough processors and its ISO image', () => {
  openShell('pair').play(`
    PMX1# qm create 100 --sockets 2 --cores 4 --cdrom local:iso/debian-13.1.0-amd64-netinst.iso; qm start 100
    => MAX 4 vcpus allowed per VM on this node
    PMX1# qm set 100 --sockets 1; rm /var/lib/vz/template/iso/*; qm start 100
    => volume 'local:iso/debian-13.1.0-amd64-netinst.iso' does not exist
    PMX1# qm set 100 --ide2 none,media=cdrom; qm start 100; qm status 100
    => running`);
});

test('the SSH server can be reinstalled, given a name server', () => {
  openShell('pair').play(`
    PMX2# apt remove -y openssh-server
    PMX2# echo nameserver 10.9.9.9 > /etc/resolv.conf; apt install -y openssh-server
    => Temporary failure resolving
    PMX2# echo nameserver 192.0.2.1 > /etc/resolv.conf; apt install -y openssh-server
    PMX1# ssh PMX2 systemctl is-enabled ssh
    => enabled`);
});

test('arguments are checked and honoured', () => {
  openShell('pair').play(`
    PMX1# pvecm mtunnel -migration_network 10.10.10.0/24 -get_migration_ip
    => ip: '10.10.10.11'
    PMX1# pvecm mtunnel -migration_network 10.9.9.0/24 -get_migration_ip
    => no IP address configured
    PMX1# zpool create tank sda; zfs snapshot tank@a tank@b
    => multiple snapshots of same fs not allowed
    PMX1# dd if=/etc/hosts conv=upper
    => invalid conversion: ‘upper’
    PMX1# ifdown -a eno2
    => mutually exclusive
    PMX1# proxmox-boot-tool status; echo code $?
    => code 2`);
});

test('proxmox-boot-tool inspects the partition and keeps its boot loader', () => {
  openShell('pair-zfs-root').play(`
    PMX1# proxmox-boot-tool format /dev/sdc2
    => E: '/dev/sdc2' does not exist!
    !> not simulated
    PMX1# sgdisk /dev/sda -R /dev/sdc; sgdisk -G /dev/sdc; proxmox-boot-tool format /dev/sdc
    => E: block device '/dev/sdc' has children!
    PMX1# proxmox-boot-tool format /dev/sdc2
    => UUID="" SIZE="1073741824" FSTYPE="" PARTTYPE="c12a7328-f81f-11d2-ba4b-00a0c93ec93b" PKNAME="sdc" MOUNTPOINT=""
    PMX1# proxmox-boot-tool init /dev/sdc2 grub
    PMX1# proxmox-boot-tool init /dev/sdc2
    => Installing grub x86_64 target (removable)..`);
});

test('real syntax, options, files and units are not reported as invalid', () => {
  const lines = [
    'diff <(hostname) <(ssh PMX2 hostname)',
    'while read x; do :; done < <(qm list)',
    'nodes=(PMX1 PMX2)',
    `echo \${PIPESTATUS[0]}`,
    '[ -d /sys/firmware/efi ]',
    '[[ -e /dev/watchdog ]]',
    'command -v zdb',
    'date -s 12:00',
    'date +%3N',
    'dd if=/etc/hosts conv=ucase',
    'dd if=/etc/hosts of=f oflag=append',
    'less +G /etc/hosts',
    'less -S /etc/hosts',
    'udevadm trigger -v',
    'watch -d -g date',
    'systemctl status 100.scope',
    'ls /var/run/qemu-server/100.qmp',
    'cat /proc/$(cat /run/qemu-server/100.pid)/status',
    'ls /run/corosync-qdevice',
    'corosync-qdevice-net-certutil -h',
    'pct create 200 /var/lib/vz/template/cache/*',
  ];
  openShell('pair-qdevice').play(
    'PMX1# qm create 100; qm start 100',
    ...lines.map((line) => `PMX1# ${line}\n=> not simulated`),
    `PMX1# systemctl status 101.scope; ls /proc/99999 /run/qemu-server/101.qmp /etc/ceph/ceph.conf
    !> not simulated
    PMX1# cat < (hostname)
    => syntax error`,
  );
});

test('damage without an effect gets a note', () => {
  const cases = [
    ['rm /etc/pve/local/pve-ssl.key', 'pve-ssl.key'],
    ['echo x > /etc/pve/local/pve-ssl.pem', 'pve-ssl.pem'],
    ['echo /dev/sdz1 /mnt ext4 defaults 0 2 >> /etc/fstab', '/etc/fstab'],
    ['echo echo hello >> .bashrc', '.bashrc'],
    ['echo sshd: ALL > /etc/hosts.deny', 'hosts.deny'],
    ['echo blacklist softdog > /etc/modprobe.d/b.conf', 'b.conf'],
    ['mkdir /etc/systemd/system/corosync.service.d', 'corosync.service.d'],
    ['echo x > /var/lib/pve-cluster/config.db', 'config.db'],
    ['echo sparse 1 >> /etc/pve/storage.cfg', "parse error at 'sparse 1'"],

    ['zfs set readonly=on tank/vm-100-disk-0', 'readonly or volmode'],
    ['echo max_workers: 1 >> /etc/pve/datacenter.cfg; ha-manager add 100', "'max_workers' for HA"],
    ['rm -r /var/log/pve', '/var/log/pve/tasks'],
    ['hostnamectl set-hostname other', 'new node name in /etc/pve'],
    ['dd if=/dev/zero of=big bs=1G', 'full root file system'],
  ];
  openShell('pair').play(
    REPLICATED_VM,
    ...cases.map(([line, what]) => `PMX1# ${line}\n=> ${what}: not simulated`),
  );
});

test.each([
  ['touch /etc/pve/f{1..9000}', 'too many files in /etc/pve'],
  [`mkdir -p ${'a/'.repeat(200)}`, 'more than 100 nested directories'],
  ['seq 9007199254740992 9007199254740994', 'a number of 2^53 or more'],
  [
    'pvesm set local --content rootdir,vztmpl; pct create 200 local:vztmpl/$(ls /var/lib/vz/template/cache) --rootfs local:2; pct start 200; pct exec 200 -- touch /root/f{1..9000}',
    'too many files',
  ],
])('limit %#: the command stops with its cause', (line, cause) => {
  openShell('pair').play(`PMX1# ${line}\n=> command stopped: ${cause}`);
});
