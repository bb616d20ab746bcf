import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { FILL, MIGRATE, REPLICATE, START, STORAGE, SYNC, SYNC_SUCCEEDS, VM } from './setup.ts';

const SET = 'PMX1# pvesh set /cluster/options';
const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

function secondsFor(setup: readonly string[], line: string): number {
  const simulation = openShell('pair').play(...setup).simulation;
  const startMs = simulation.nowMs;
  openShell(simulation).play(`PMX1# ${line}\n@ advance 10m`);
  expect(simulation.world.shell.sessions.PMX1).toMatchObject({ mode: 'prompt', lastExit: 0 });
  const end = simulation.world.events.findLast(({ type }) => type === 'shell.command-ended');
  return ((end?.atMs ?? 0) - startMs) / 1000;
}

describe('datacenter.cfg', () => {
  it('is validated and written by pvesh', () => {
    openShell('pair').play(`${SET} --ha shutdown_policy=never
      => ha.shutdown_policy: value 'never' does not have a value in the enumeration
      ${SET} --fencing hardware
      => not simulated
      ${SET} --ha shutdown_policy=migrate --mac_prefix 02:AB --next-id lower=500,upper=501 --delete keyboard
      PMX1# cat /etc/pve/datacenter.cfg
      => ha: shutdown_policy=migrate
      !> keyboard
      PMX1# qm create $(pvesh get /cluster/nextid) --net0 virtio; qm config 500; pvesh get /cluster/nextid
      => virtio=02:AB:
      => unable to get any free VMID
      @ fault power-off PMX2
      @ advance 30s
      ${SET} --delete ha
      => no quorum`);
  });

  const THREE_GUESTS = `PMX1# for i in 100 101 102; do qm create $i --memory 8192; ha-manager add vm:$i; done
    @ advance 3m`;

  it('lets HA move running guests with ha-auto-rebalance', () => {
    openShell('pair-qdevice').play(
      THREE_GUESTS,
      `${SET} --crs ha=dynamic,ha-auto-rebalance=1
      @ advance 5m
      PMX1# ha-manager status
      => (PMX2, started)`,
    );
  });

  it.each(['8.4', '7.3'])('has neither the dynamic scheduler nor ha-auto-rebalance in %s', (release) => {
    openShell(`pair-qdevice-${release}`).play(
      THREE_GUESTS,
      `${SET} --crs ha=dynamic,ha-auto-rebalance=1
      => crs.ha: value 'dynamic' does not have a value in the enumeration 'basic, static'
      => crs.ha-auto-rebalance: property is not defined in schema
      ${SET} --crs ha=static; cat /etc/pve/datacenter.cfg
      => crs: ha=static
      PMX1# echo 'crs: ha=static,ha-auto-rebalance=1' > /etc/pve/datacenter.cfg
      @ advance 5m
      PMX1# ha-manager status
      !> (PMX2, started)`,
    );
  });

  it('says that a negative node affinity rule is not simulated', () => {
    openShell('pair-qdevice').play(`PMX1# qm create 100; ha-manager add vm:100
      PMX1# ha-manager rules add node-affinity away --resources vm:100 --nodes PMX1 --affinity negative
      => --affinity for a node affinity rule: not simulated
      PMX1# pvesh create /cluster/ha/rules --type node-affinity --rule away --resources vm:100 --nodes PMX1 --affinity negative
      => --affinity for a node affinity rule: not simulated
      PMX1# ha-manager rules config
      !> away`);
  });

  it.each(['replication', 'migration'])('sends replication over the network of `%s`', (key) => {
    openShell('pair').play(
      VM,
      `${SET} --${key} insecure,network=10.10.10.0/24
      ${REPLICATE}
      => using insecure transmission
      PMX2# ip link set eno2 down; sleep 20
      ${SYNC}
      => connect to host 10.10.10.12 port 22: No route to host
      ${SET} --replication secure,network=10.99.0.0/24
      ${SYNC}
      => could not get migration ip: no IP address configured on local node for network '10.99.0.0/24'
      ${SET} --replication secure,network=10.10.20.0/24`,
      SYNC_SUCCEEDS,
    );
  });

  it('lets a migration fail with its network, before or during the copy', () => {
    openShell('pair').play(
      VM,
      FILL,
      `${SET} --migration secure,network=10.10.10.0/24
      PMX1# qm migrate 100 PMX2 > log 2>&1 &
      PMX2# sleep 3; ip link set eno2 down
      @ advance 20m
      PMX1# cat log
      => Broken pipe
      PMX1# qm migrate 100 PMX2
      => connect to host 10.10.10.12 port 22: No route to host`,
    );
  });
});

describe('bandwidth limits', () => {
  it.each([
    ['', 'qm migrate 100 PMX2 --bwlimit 10000'],
    [`${SET} --bwlimit default=1,migration=10000`, 'qm migrate 100 PMX2'],
    [`${SET} --bwlimit default=1; pvesm set vmdata --bwlimit clone=10000`, 'qm clone 100 101'],
    [`${SET} --bwlimit default=1`, 'qm disk move 100 scsi0 local --bwlimit 10000'],
    ['PMX1# vzdump 100', 'qmrestore /var/lib/vz/dump/*.vma 101 --bwlimit 10000'],
  ])('stretch 2 GiB to about 210 s: %s %s', (setting, line) => {
    expect(Math.abs(secondsFor([VM, FILL, setting], line) - 210)).toBeLessThan(10);
  });

  it.each([
    'pct migrate 101 PMX2',
    'pct clone 101 102',
    'pct move-volume 101 rootfs local',
    `pct create 102 ${TEMPLATE}`,
    'pct restore 102 /var/lib/vz/dump/*.tar',
  ])('slow down `%s`, unless lifted', (line) => {
    const setup = [
      STORAGE,
      `PMX1# pct create 101 ${TEMPLATE} --rootfs vmdata:4; vzdump 101`,
      `${SET} --bwlimit default=5000`,
    ];
    expect(secondsFor(setup, line)).toBeGreaterThan(5 * secondsFor(setup, `${line} --bwlimit 0`));
  });

  it.each([
    [10, 20480],
    [20, 10240],
  ])('use the lower of migrate_speed %i and bwlimit %i for memory', (speed, limit) => {
    openShell('pair').play(`PMX1# qm create 100 --migrate_speed ${speed} --migrate_downtime 2
      ${SET} --bwlimit migration=${limit}
      ${START}
      ${MIGRATE}
      => migration speed limit: 10.0 MiB/s
      => migration downtime limit: 2000 ms
      @ advance 10m
      => migration finished successfully`);
  });
});

describe('a setting without a simulated effect', () => {
  it.each([
    ['qm set 100 --net0 virtio,link_down=1', "100.conf: 'link_down=1'"],
    ['echo "hugepages: 2" >> /etc/pve/qemu-server/100.conf', "100.conf: 'hugepages: 2'"],
    ['echo "fencing: hardware" >> /etc/pve/datacenter.cfg', "datacenter.cfg: 'fencing: hardware'"],
    ['pvesm set local --preallocation full', "storage.cfg: 'preallocation full'"],
    ['echo "bwlimit: 1" > /etc/vzdump.conf', '/etc/vzdump.conf'],
    ['echo options zfs zfs_txg_timeout=1 >> /etc/modprobe.d/zfs.conf', "zfs.conf: 'zfs_txg_timeout'"],
    ['df -i', '--inodes'],
  ])('is reported once: %s', (line, note) => {
    openShell('pair').play(`PMX1# qm create 100 --balloon 0 --cpu host
      !> not simulated
      PMX1# ${line}
      => ${note}: not simulated
      PMX2# qm list
      !> not simulated`);
  });
});

describe('guest options', () => {
  it('let pct destroy remove unreferenced disks', () => {
    openShell('pair').play(
      STORAGE,
      `PMX1# pct create 101 ${TEMPLATE} --bwlimit 0; pct config 101
      !> bwlimit
      PMX1# zfs create tank/subvol-101-disk-7; pvesm list vmdata
      => subvol-101-disk-7
      PMX1# pct destroy 101 --destroy-unreferenced-disks; pvesm list vmdata
      !> subvol-101`,
    );
  });

  it.each([
    ['order=1,down=10', 'off'],
    ['order=1', 'shutting-down'],
  ])('limit how long a node waits for a VM with startup %s', (startup, boot) => {
    const { world } = openShell('pair').play(
      `PMX1# qm create 100 --acpi 0 --startup ${startup}`,
      START,
      'PMX1# poweroff\n@ advance 90s',
    );
    expect(world.os.PMX1?.boot).toBe(boot);
  });

  it.each([
    ['pair', 'mismatch'],
    ['pair-7.3', 'missmatch'],
  ])('refuse a wrong digest in the spelling of %s', (scenario, word) => {
    openShell(scenario).play(`PMX1# qm create 100; qm set 100 --cores 2 --digest abc\n=> checksum ${word}`);
  });
});
