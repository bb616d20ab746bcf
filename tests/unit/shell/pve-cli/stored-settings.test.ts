/** Settings are checked, kept and returned with their types. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';

test('a container keeps its lxc.* lines, in their order', () => {
  openShell('pair').play(`PMX1# printf 'lxc.idmap = u 0 1 1\\nlxc.idmap: g 0 1 1\\n' > /etc/pve/lxc/300.conf
    PMX1# pct set 300 --memory 600; echo $(pct config 300)
    => memory: 600 lxc.idmap: u 0 1 1 lxc.idmap: g 0 1 1
    PMX1# pvesh get /nodes/PMX1/lxc/300/config --output-format json
    => "lxc":[["lxc.idmap","u 0 1 1"],["lxc.idmap","g 0 1 1"]],"memory":600`);
});

test('the API returns switches as numbers', () => {
  openShell(
    'pair',
  ).play(`PMX1# qm create 200 --onboot no --name 7; pvesh get /nodes/PMX1/qemu/200/config --output-format json
    => "name":"7","onboot":0
    PMX1# ha-manager add vm:200 --failback no; pvesh get /cluster/ha/resources --output-format json
    => "failback":0
    PMX1# pvesm set local --disable yes; pvesh get /storage --output-format json
    => "disable":1`);
});

test.each([
  ['--vga spice', "vga.type: value 'spice' does not have a value"],
  ['--watchdog action=reboot', "watchdog.action: value 'reboot'"],
  ['--audio0 driver=spice', 'audio0.device: property is missing'],
  ['--cpulimit 200', 'maximum value of 128'],
  ['--cpuunits 0', 'minimum value of 1'],
  ['--arch amd64', "enumeration 'x86_64, aarch64'"],
  ['--vga qxl,memory=32 --watchdog i6300esb --scsi0 local:1,iops_rd_length=3', 'successfully created'],
])('qm create checks %s', (options, answer) => {
  openShell('pair').play(`PMX1# qm create 200 ${options}\n=> ${answer}`);
});

test('a mount point takes an ID mapping', () => {
  openShell('pair').play(`PMX1# echo 'memory: 512' > /etc/pve/lxc/300.conf
    PMX1# pct set 300 --mp0 /root,mp=/data,idmap=passthrough
    => 300.conf: 'idmap=passthrough': not simulated`);
});
