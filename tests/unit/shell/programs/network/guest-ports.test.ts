import { test } from 'vitest';
import { openShell } from '../../../support/shell.ts';

const UNPLUGGED = '@ fault unplug PMX1 eno1\n@ advance 10s';
const BRIDGE_UP = 'PMX1# ip -br address\n=> eno1             DOWN\n=> vmbr0            UP';
const BRIDGE_DOWN = 'PMX1# ip -br address\n=> vmbr0            DOWN';
const CONTAINER =
  'PMX1# pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs local:1';

test('a bridge without its cable stays up for as long as a VM has a port on it', () => {
  openShell('pair-qdevice').play(`${UNPLUGGED}
    PMX1# qm create 100 --net1 virtio,bridge=vmbr0\n${BRIDGE_DOWN}\n!> tap
    PMX1# qm start 100\n${BRIDGE_UP}\n=> tap100i1         UNKNOWN
    PMX1# ip link show tap100i1\n=> master vmbr0
    PMX1# cat /sys/class/net/{eno1,vmbr0,tap100i1}/operstate | xargs\n=> down up unknown
    PMX1# ip route\n!> linkdown
    PMX1# ping -c 1 192.0.2.12\n=> 100% packet loss
    PMX2# ip -br address\n!> tap
    PMX1# qm stop 100\n${BRIDGE_DOWN}\n!> tap`);
});

test("a container's port keeps the bridge up too", () => {
  openShell('pair-qdevice').play(`${CONTAINER} --net0 name=eth0,bridge=vmbr0; pct start 101
    ${UNPLUGGED}\n${BRIDGE_UP}\n=> veth101i0@if2    UP`);
});

test.each([
  'PMX1# qm create 100; qm start 100; qm status 100',
  'PMX1# qm create 100 --net0 virtio; qm start 100; qm status 100',
  `${CONTAINER} --net0 name=eth0,bridge=vmbr0,link_down=1; pct start 101; pct status 101`,
])('a guest without a port on the bridge does not: %s', (guest) => {
  openShell('pair-qdevice').play(`${guest}\n=> status: running\n${UNPLUGGED}\n${BRIDGE_DOWN}`);
});
