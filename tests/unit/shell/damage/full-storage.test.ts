/** Guests notice that their storage has no space left. */
import { describe, expect, test } from 'vitest';
import { answersOn } from '#course/start/readiness.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { downtimes, isAnswering } from '#simulator/guests/heartbeat.ts';
import { obstacleOf } from '#simulator/story/outages.ts';
import { openShell } from '../../support/shell.ts';

const POOLS = `PMX1# zpool create data sda; zfs create data/guests
  PMX2# zpool create data sda; zfs create data/guests
  PMX1# pvesm add zfspool thin --pool data/guests --sparse 1
  PMX1# pvesm add zfspool thick --pool data
  PMX1# pvesm set local --content images,rootdir,vztmpl,backup`;
const FILL = '@ fill-pool PMX1 data\n@ advance 1m';
const WRITE_INSIDE = `PMX1# pct exec 300 -- sh -c 'head -c 830G /dev/urandom > /root/big'\n@ advance 1m`;
const BACKUP = 'PMX1# vzdump 200 --storage local';
const FREE = 'PMX1# rm /data/runaway.log\n@ advance 1m';

const vm = (disk = 'thin:4'): string => `PMX1# qm create 200 --agent 1 --scsi0 ${disk}; qm start 200
  @ advance 2m`;
const container = (disk = 'thin:1'): string =>
  `PMX1# pct create 300 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs ${disk}; pct start 300
  @ advance 1m`;
const status = (wanted: string, host = 'PMX1'): string => `${host}# qm status 200\n=> status: ${wanted}`;
const leave = (mib: number): string =>
  `PMX1# zfs set quota=$(($(zfs get -Hpo value used data/guests) + ${mib * 2 ** 20})) data/guests`;
const start = (...scripts: string[]) => openShell('pair-qdevice').play(POOLS, ...scripts).simulation;

describe('a VM', () => {
  test('shows io-error wherever QEMU is asked', () => {
    const { world } = start(
      vm(),
      FILL,
      status('io-error'),
      `PMX1# qm status 200 --verbose
      => qmpstatus: io-error
      => status: running
      PMX1# qm list
      => running
      PMX1# qm list --full
      => io-error
      PMX2# pvesh get /cluster/resources --type vm --output-format json
      => "status":"io-error"`,
    );
    expect(obstacleOf(world, '200').kind).toBe('io-error');
    expect(answersOn(world, 'PMX1', '200')).toBe(false);
  });

  test('needs both space and a resume, which HA does not send', () => {
    const { world } = start(
      vm(),
      'PMX1# ha-manager add vm:200',
      FILL,
      'PMX1# qm resume 200',
      status('io-error'),
      FREE,
      '@ advance 5m\nPMX1# ha-manager status\n=> vm:200 (PMX1, started)',
      status('io-error'),
      'PMX1# qm resume 200\n@ advance 1m',
      status('running'),
    );
    expect(downtimes(world.guests.answering['200'] ?? [])).toHaveLength(1);
    expect(isAnswering(world.guests, '200')).toBe(true);
  });

  test('ignores a shutdown, halts again after a restart, and loses no acknowledged write', () => {
    const { world } = start(
      vm(),
      FILL,
      'PMX1# qm shutdown 200 --timeout 10\n=> got timeout',
      'PMX1# qm stop 200; qm start 200\n@ advance 1m',
      status('io-error'),
    );
    expect(world.guests.lostData).toEqual({});
  });

  test('runs on with a reservation', () => {
    const { world } = start(vm('thick:4'), FILL, '@ advance 2h', status('running'));
    expect(isAnswering(world.guests, '200')).toBe(true);
  });

  test('gets the error itself with werror=report', () => {
    const { world } = start(vm('thin:4,werror=report'), FILL, status('running'));
    expect(obstacleOf(world, '200').kind).toBe('no-space');
  });

  test('fills a quota by its own writes, at the same time however the clock is stepped', () => {
    const [once, often] = ['@ advance 20m', '@ advance 8s\n'.repeat(150)].map(
      (steps) => start(vm(), leave(10), steps, status('io-error')).world.guests.answering['200']?.[0],
    );
    expect(once).toEqual(often);
    // Eighty seconds before the quota was set, and 10 MiB at 20 kB/s after it.
    expect(((once?.untilAtMs ?? 0) - (once?.sinceMs ?? 0)) / 60_000).toBeCloseTo(10, 0);
  });

  test.each([70, 5000])('needs no more checks once its writes fit into %i MiB', (mib) => {
    const { world } = start(vm(), leave(mib), '@ advance 2h', status('running'));
    expect(world.kernel.timers.filter(({ kind }) => kind.endsWith('space-check'))).toEqual([]);
  });

  test('continues after a live migration to a node with space', () => {
    start(vm(), FILL, 'PMX1# qm migrate 200 PMX2 --online --with-local-disks', status('running', 'PMX2'));
  });

  test('is resumed by a backup, without a freeze', () => {
    const skipped = '=> skipping guest filesystem freeze - agent configured but not running?';
    start(vm(), FILL, FREE, BACKUP, skipped, status('running'));
  });

  test('is skipped by the freeze in the older wording before Proxmox VE 9.2', () => {
    const older = simulationOf({ cluster: 'pair-qdevice', release: '8.4' });
    const skipped = "=> skipping guest-agent 'fs-freeze', agent configured but not running?";
    openShell(older).play(POOLS, vm(), FILL, FREE, BACKUP, skipped);
  });

  test('can be neither snapshotted nor replicated', () => {
    start(
      vm(),
      FILL,
      `PMX1# qm snapshot 200 late
      => out of space
      PMX1# pvesr create-local-job 200-0 PMX2; pvesr run --id 200-0 --verbose
      => out of space
      !> freeze`,
    );
  });

  test('is not halted by the placeholder systems of many others', () => {
    start(
      'PMX1# for id in $(seq 201 220); do qm create $id --memory 256 --scsi0 local:4; qm start $id; done',
      vm('local:4'),
      '@ advance 2h\nPMX1# qm list --full | grep -c running\n=> 21',
    );
  });

  test('halts when its NFS server is full', () => {
    const run = start();
    Object.assign(run.world.hardware.hosts.PMX2 ?? {}, { exports: ['/srv'] });
    openShell(run).play(
      `PMX1# printf '\\nnfs: nas\\n export /srv\\n path /mnt/pve/nas\\n server 192.0.2.12\\n content images\\n' >> /etc/pve/storage.cfg`,
      vm('nas:4'),
      status('running'),
      'PMX2# dd if=/dev/urandom of=/srv/big bs=1G count=900\n@ advance 1m',
      status('io-error'),
    );
  });

  test('halts on a full directory storage', () => {
    start(
      vm('local:4'),
      'PMX1# dd if=/dev/urandom of=/root/big bs=1G count=900\n@ advance 1m',
      status('io-error'),
      'PMX1# rm /root/big; qm resume 200',
      status('running'),
    );
  });
});

describe('a container', () => {
  test('keeps running without serving, and recovers by itself', () => {
    const run = start(
      container(),
      FILL,
      'PMX1# pct status 300\n=> running',
      'PMX1# pct exec 300 -- touch /root/new\n=> No space left',
    );
    expect(isAnswering(run.world.guests, '300')).toBe(false);
    expect(isAnswering(openShell(run).play(FREE).world.guests, '300')).toBe(true);
  });

  test.each(['thin:1', 'local:1'])('shuts down but does not start when its own disk %s is full', (disk) => {
    const run = start(container(disk), WRITE_INSIDE);
    expect(isAnswering(run.world.guests, '300')).toBe(false);
    openShell(run).play(`PMX1# pct shutdown 300; pct start 300
      => Failed to run lxc.hook.pre-start
      PMX1# pct resize 300 rootfs +1G; pct start 300; pct status 300
      => status: running`);
  });

  test('starts neither at boot nor through HA', () => {
    start(
      container(),
      'PMX1# pct set 300 --onboot 1',
      FILL,
      `@ fault power-off PMX1
      @ fault power-on PMX1
      @ advance 4m
      PMX1# pvenode task list --errors
      => vzstart
      PMX1# ha-manager add ct:300 --max_relocate 0
      @ advance 5m
      PMX1# ha-manager status
      => ct:300 (PMX1, error)`,
    );
  });

  test('waits while Ceph is full', () => {
    const run = openShell('trio-ceph').play(container('vm_nvme:2000'), WRITE_INSIDE);
    expect(run.world.guests.running.PMX1?.['300']?.outOfSpace).toBe('waits');
  });
});
