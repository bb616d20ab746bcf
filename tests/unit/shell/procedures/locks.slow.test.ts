/** What a second operation meets while a first one is running. */
import { describe, expect, it } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import { locksOf } from '#simulator/os/locks.ts';
import { openShell } from '../../support/shell.ts';
import { type InputStep, runUninterrupted, runWithCopies } from '../copied-world.ts';
import { FILL, STORAGE, VM } from './setup.ts';

/** VM 100 has 2 GiB of data and the snapshot `one`. Container 101 has that snapshot too. */
const GUESTS = `${VM}
  PMX1# zfs create tank/other; pvesm add zfspool other --pool tank/other --content images,rootdir --sparse 1
  ${FILL}
  @ advance 10s
  PMX1# qm snapshot 100 one
  PMX1# pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --rootfs vmdata:8
  @ advance 10s
  PMX1# pct snapshot 101 one`;

const DISK = 'tank/vm-100-disk-0';
const background = (line: string, forS = 2) => `PMX1# ${line} >/tmp/first 2>&1 &\n@ advance ${forS}s`;
const UP = 'PMX1# qm start 100\n@ advance 1m';
const HA = 'PMX1# ha-manager add vm:100\n@ advance 2m';
const MOVE = background('qm disk move 100 scsi0 other --bwlimit 1000');
const BIG_DISK = `PMX1# qm disk resize 100 scsi0 40G; dd if=/dev/urandom of=/dev/zvol/${DISK} bs=1M count=20000
  @ advance 1m
  PMX1# qm snapshot 100 two`;
const BACKED_UP = 'PMX1# vzdump 100 101\n@ advance 1m';
const archive = (type: string) => `/var/lib/vz/dump/vzdump-${type}-*.${type === 'lxc' ? 'tar' : 'vma'}`;

/** Scripts that leave an operation running. All but the short ones last longer than the second operation waits. */
const RUNNING = {
  'disk move': [UP, MOVE],
  'disk move of a stopped VM': [MOVE],
  'disk move of an HA VM': [HA, MOVE],
  'disk move of a stopped HA VM': ['PMX1# ha-manager add vm:100 --state stopped\n@ advance 2m', MOVE],
  'short shutdown': [UP, background('qm shutdown 100')],
  'ignored shutdown': ['PMX1# qm set 100 --acpi 0', UP, background('qm shutdown 100 --timeout 300')],
  'short container shutdown': ['PMX1# pct start 101\n@ advance 10s', background('pct shutdown 101', 1)],
  'clone of a stopped VM': [background('qm clone 100 200 --bwlimit 1000')],
  'clone of a running VM': [UP, background('qm clone 100 200 --bwlimit 1000')],
  'container clone': [background('pct clone 101 201 --bwlimit 1000')],
  'volume move': [background('pct move-volume 101 rootfs other --bwlimit 1000')],
  migration: [background('qm migrate 100 PMX2 --bwlimit 1000')],
  'container migration': [background('pct migrate 101 PMX2 --bwlimit 1000')],
  replication: ['PMX1# pvesr create-local-job 100-0 PMX2 --rate 1\n@ advance 70s'],
  'replication of an HA VM': [HA, 'PMX1# pvesr create-local-job 100-0 PMX2 --rate 1\n@ advance 70s'],
  backup: [BIG_DISK, UP, background('vzdump 100')],
  'backup of an HA VM': [BIG_DISK, HA, background('vzdump 100')],
  'backup of a stopped VM': [background('vzdump 100 --bwlimit 1000')],
  'backup of a stopped HA VM': [
    'PMX1# ha-manager add vm:100 --state stopped\n@ advance 2m',
    background('vzdump 100 --bwlimit 1000'),
  ],
  'container backup': ['PMX1# pct start 101\n@ advance 10s', background('vzdump 101 --bwlimit 1000')],
  'backup of an HA container': [
    'PMX1# ha-manager add ct:101\n@ advance 2m',
    background('vzdump 101 --bwlimit 1000'),
  ],
  restore: [BACKED_UP, background(`qmrestore ${archive('qemu')} 200 --bwlimit 1000`)],
  'container restore': [
    BACKED_UP,
    background(`pct restore 201 ${archive('lxc')} --storage other --bwlimit 1000`),
  ],
  send: [BIG_DISK, background(`zfs send ${DISK}@two | ssh PMX2 zfs recv tank/copy`)],
  'send of all snapshots': [BIG_DISK, background(`zfs send -R ${DISK}@two | zfs recv tank/copy`)],
  export: [BIG_DISK, background('pvesm export vmdata:vm-100-disk-0 zfs /tank/stream --snapshot two')],
} as const;

const TRYING = 'trying to acquire lock...\n';
const timeout = (path: string) => `can't lock file '${path}' - got timeout`;
const vmLock = (vmid = 100) => timeout(`/var/lock/qemu-server/lock-${vmid}.conf`);
const ctLock = (vmid = 101) => timeout(`/run/lock/lxc/pve-config-${vmid}.lock`);
const MIGRATION_LOCK = timeout('/var/lock/pve-manager/pve-migrate-100');
const BUSY = 'dataset is busy';

/** `waits` succeeds after a wait. A number is the seconds after which the operation times out. */
type Outcome = 'allowed' | 'waits' | 'refused' | number;

const PAIRS: readonly (readonly [keyof typeof RUNNING, string, Outcome, string?])[] = [
  ['disk move', 'qm stop 100', 10, vmLock()],
  ['disk move', 'qm stop 100 --skiplock', 10, vmLock()],
  ['disk move', 'qm shutdown 100', 10, vmLock()],
  ['disk move', 'qm reboot 100', 10, vmLock()],
  ['disk move', 'qm reset 100', 10, vmLock()],
  ['disk move', 'qm suspend 100', 10, vmLock()],
  ['disk move', 'qm set 100 --memory 512', 10, vmLock()],
  ['disk move', 'qm unlock 100', 10, vmLock()],
  ['disk move', 'qm snapshot 100 two', 10, vmLock()],
  ['disk move', 'qm rollback 100 one', 10, vmLock()],
  ['disk move', 'qm delsnapshot 100 one', 10, vmLock()],
  ['disk move', 'qm disk resize 100 scsi0 +1G', 10, vmLock()],
  ['disk move', 'qm disk move 100 scsi0 other', 10, vmLock()],
  ['disk move', 'qm clone 100 200', 1, vmLock()],
  ['disk move', 'qm migrate 100 PMX2 --online', 10, `aborted (duration 00:00:10): ${vmLock()}`],
  ['disk move', 'vzdump 100', 10, `Backup of VM 100 failed - ${vmLock()}`],
  ['disk move', 'pvesh create /nodes/PMX1/qemu/100/status/stop; qm status 100 | grep stopped', 10, vmLock()],
  ['disk move', 'qm config 100', 'allowed'],
  ['disk move', 'pct start 101', 'allowed'],
  ['disk move of a stopped VM', 'qm start 100', 10, vmLock()],
  ['disk move of a stopped VM', 'qm destroy 100', 10, vmLock()],
  ['disk move of a stopped VM', `zfs destroy -r ${DISK}`, 'refused', BUSY],
  ['disk move of a stopped VM', 'zfs destroy tank/other/vm-100-disk-0', 'refused', BUSY],
  ['disk move of a stopped VM', 'zpool export tank', 'refused', 'pool is busy'],
  ['short shutdown', 'qm start 100', 'waits'],
  ['ignored shutdown', 'qm stop 100', 10, vmLock()],
  ['ignored shutdown', 'qm stop 100 --overrule-shutdown 1', 'allowed', 'overruled qmshutdown tasks: UPID:'],
  ['short container shutdown', 'pct set 101 --memory 256', 'waits'],
  ['clone of a stopped VM', 'qm clone 100 202', 'allowed'],
  ['clone of a stopped VM', 'qm start 100', 10, vmLock()],
  ['clone of a stopped VM', 'qm start 200', 10, vmLock(200)],
  ['clone of a stopped VM', 'qm config 200', 'allowed', 'lock: clone'],
  ['clone of a stopped VM', 'pvesm free vmdata:vm-200-disk-0', 'refused', BUSY],
  ['clone of a running VM', 'qm clone 100 202', 1, vmLock()],
  ['container clone', 'pct clone 101 202', 'refused', 'CT is locked (disk)'],
  ['container clone', 'pct start 201', 'refused', 'CT is locked (create)'],
  ['volume move', 'pct start 101', 'refused', 'CT is locked (disk)'],
  ['volume move', 'pct migrate 101 PMX2', 'refused', 'CT is locked (disk)'],
  ['volume move', 'zpool export tank', 'refused', 'pool is busy'],
  ['container clone', 'zfs destroy -r tank/subvol-101-disk-0', 'refused', BUSY],
  ['migration', 'qm start 100', 10, vmLock()],
  ['migration', 'qm unlock 100', 10, vmLock()],
  ['migration', 'qm migrate 100 PMX2', 'refused', 'VM is locked (migrate)'],
  ['migration', 'qm rollback 100 one', 10, MIGRATION_LOCK],
  ['migration', `zfs destroy ${DISK}@one`, 'refused', "it's being held"],
  ['container migration', 'pct start 101', 10, ctLock()],
  ['replication', 'qm migrate 100 PMX2', 10, MIGRATION_LOCK],
  ['replication', 'qm rollback 100 one', 10, MIGRATION_LOCK],
  [
    'replication',
    'qm delsnapshot 100 one',
    10,
    'Failed to obtain guest migration lock - replication running?',
  ],
  ['replication', 'pvesr run --id 100-0', 2, MIGRATION_LOCK],
  ['replication', `zfs holds ${DISK}@one`, 'allowed', '.send-'],
  ['replication', 'qm start 100', 'allowed'],
  ['replication', 'qm snapshot 100 two', 'allowed'],
  ['backup', 'qm stop 100', 'refused', 'VM is locked (backup)'],
  ['backup', 'qm unlock 100', 'allowed'],
  [
    'backup',
    'vzdump 101',
    'waits',
    'global lock - waiting...\nINFO: got global lock\nINFO: starting new backup job',
  ],
  ['backup', 'qm start 100', 'allowed'],
  ['backup', 'vzdump 101 --lockwait 0', 'refused', "can't acquire lock '/var/run/vzdump.lock' (wait = 0)"],
  [
    'backup',
    'qm unlock 100; qm stop 100; sleep 5; tail /tmp/first',
    'allowed',
    'failed - VM 100 not running',
  ],
  [
    'backup',
    'qm set 100 --skiplock --name new; sleep 170; qm config 100 | grep -v lock',
    'allowed',
    'name: new',
  ],
  ['backup of a stopped VM', 'vzdump 101 --lockwait 1', 60, "'/var/run/vzdump.lock' - got timeout"],
  ['backup of a stopped VM', 'qm start 100 && qm status 100', 'allowed', 'status: running'],
  ['backup of a stopped VM', 'qm destroy 100', 'refused', 'VM is locked (backup)'],
  ['backup of a stopped VM', 'qm create 202 --lock backup; qm start 202', 'refused', 'VM is locked (backup)'],
  ['backup of a stopped VM', 'zpool export tank', 'refused', 'pool is busy'],
  ['container backup', 'pct snapshot 101 two', 'refused', 'CT is locked (backup)'],
  ['container backup', 'zfs destroy tank/subvol-101-disk-0@vzdump', 'refused', BUSY],
  ['restore', 'zfs destroy tank/vm-200-disk-0', 'refused', BUSY],
  ['container restore', 'zpool export tank', 'refused', 'pool is busy'],
  ['restore', 'qm start 200', 10, vmLock(200)],
  ['restore', 'qm config 200', 'allowed', 'lock: create'],
  ['restore', 'qm create 200', 5, `unable to create VM 200 - ${vmLock(200)}`],
  ['container restore', 'pct destroy 201', 10, ctLock(201)],
  ['send', 'qm delsnapshot 100 two', 'refused', `cannot destroy snapshot ${DISK}@two: ${BUSY}`],
  ['send', `zfs destroy -d ${DISK}@two`, 'refused', BUSY],
  ['send', `zfs destroy -r ${DISK}`, 'refused', BUSY],
  ['send', `zfs rollback -r ${DISK}@one`, 'refused', `cannot destroy '${DISK}@two': ${BUSY}`],
  ['send', `zfs rename ${DISK}@two @new; zfs destroy ${DISK}@new`, 'refused', BUSY],
  ['send', 'zpool export -f tank', 'refused', 'pool is busy'],
  ['send', 'ssh PMX2 zpool export tank', 'refused', 'pool is busy'],
  ['send', `zfs send ${DISK}@one | ssh PMX2 zfs recv tank/copy`, 'refused', "'tank/copy' exists"],
  ['send', `test -z "$(zfs holds -H ${DISK}@two)"`, 'allowed'],
  ['send', 'pgrep -af "^zfs send"', 'allowed', `zfs send ${DISK}@two\n`],
  ['send', 'qm delsnapshot 100 one', 'allowed'],
  ['send', 'qm rollback 100 two', 'allowed'],
  ['send of all snapshots', `zfs destroy ${DISK}@one`, 'refused', "it's being held"],
  ['export', `zfs holds ${DISK}@two`, 'allowed', '.send-'],
];

describe('a second operation', () => {
  it.each(PAIRS)('during a %s: %s → %s', (running, second, outcome, text = '') => {
    const timed = `start=$(date +%s); { ${second}; } >/tmp/second 2>&1; echo "$? $(($(date +%s) - start))" >/tmp/end`;
    const { world } = openShell('pair').play(GUESTS, ...RUNNING[running], `PMX1# ${timed}\n@ advance 3m`);
    const read = (path: string) => world.os.PMX1?.files[path]?.content ?? '';
    const [exitCode, seconds] = read('/tmp/end').split(' ').map(Number);
    const output = read('/tmp/second');
    expect(output).toContain(text);
    expect(exitCode === 0, output).toBe(outcome === 'allowed' || outcome === 'waits');
    expect(/trying to (acquire|get global) lock/.test(output), output).toBe(
      outcome !== 'allowed' && outcome !== 'refused',
    );
    if (typeof outcome === 'number') expect(seconds).toBe(outcome);
  });
});

describe('the HA manager', () => {
  const taskLogs = 'PMX1# cat /var/log/pve/tasks/*/*';

  it.each([
    ['disk move of an HA VM', 'qm shutdown 100', `${TRYING}TASK ERROR: ${vmLock()}`, 'error'],
    ['disk move of an HA VM', 'ha-manager migrate vm:100 PMX2', `00:00:10): ${vmLock()}`, 'started'],
    ['disk move of a stopped HA VM', 'qm start 100', `TASK ERROR: ${vmLock()}`, 'error'],
    ['backup of an HA VM', 'qm stop 100', 'TASK ERROR: VM is locked (backup)', 'error'],
    ['backup of an HA VM', 'ha-manager relocate vm:100 PMX2', 'VM is locked (backup)', 'started'],
    ['backup of a stopped HA VM', 'qm start 100', 'HA resource agent\nTASK OK', 'started'],
    ['replication of an HA VM', 'ha-manager migrate vm:100 PMX2', `TASK ERROR: ${MIGRATION_LOCK}`, 'started'],
  ] as const)('during a %s: %s', (running, second, log, state) => {
    const { world } = openShell('pair').play(
      GUESTS,
      ...RUNNING[running],
      `PMX1# ${second}\n@ advance 5m\nPMX1# ha-manager status\n=> vm:100 (PMX1, ${state})`,
      taskLogs,
    );
    expect(world.output.map(({ text }) => text).join('')).toContain(log);
  });

  it('cannot stop a container during its backup, and `explain` names the cause and the way out', () => {
    openShell('pair').play(
      GUESTS,
      ...RUNNING['backup of an HA container'],
      `PMX1# pct stop 101
      @ advance 1m
      PMX1# explain | tr -s '\\n ' ' '
      => CT is locked (backup)
      => vzdump
      => ha-manager set ct:101 --state disabled
      PMX1# kill %1; ha-manager set ct:101 --state disabled
      @ advance 1m
      PMX1# pct status 101; explain 101
      => status: stopped
      !> error`,
    );
  });

  it('holds the lock during a shutdown, and stops the guest after 60 seconds', () => {
    const { world } = openShell('pair').play(
      VM,
      `PMX1# qm set 100 --acpi 0\n${HA}
      PMX1# qm shutdown 100
      @ advance 25s
      PMX1# qm unlock 100 2>/tmp/error
      @ advance 80s
      PMX1# cat /tmp/error; qm status 100
      => ${vmLock()}
      => status: stopped`,
    );
    expect(locksOf(world, 'PMX1')).toEqual([]);
  });
});

describe('locks end with their operation', () => {
  const inShell = Object.entries(RUNNING).filter(([, scripts]) => scripts.join().includes('/tmp/first'));

  it.each(inShell)('when a %s is killed', (_, scripts) => {
    const { world } = openShell('pair').play(
      GUESTS,
      ...scripts,
      'PMX1# kill %1\n@ advance 2s\nPMX1# cat /etc/pve/qemu-server/* /etc/pve/lxc/*\n=> scsi0\n!> lock:',
    );
    expect([...locksOf(world, 'PMX1'), ...locksOf(world, 'PMX2')]).toEqual([]);
  });

  it.each(['disk move', 'replication', 'send'] as const)('when the node dies during a %s', (running) => {
    const { world } = openShell('pair').play(
      GUESTS,
      ...RUNNING[running],
      '@ fault power-off PMX1\n@ advance 2s',
    );
    expect([...locksOf(world, 'PMX1'), ...locksOf(world, 'PMX2')]).toEqual([]);
  });

  it("when a task's worker is killed", () => {
    openShell('pair').play(GUESTS, MOVE, 'PMX1# pkill -f qmmove; qm set 100 --memory 512\n=> update VM 100');
  });

  it('when the send of a replication run is killed', () => {
    openShell('pair').play(
      GUESTS,
      ...RUNNING.replication,
      "PMX1# pkill -f 'zfs send'\n@ advance 2s\nPMX1# pvesr status\n=> failed",
    );
  });

  it('except for the setting that a failed deletion leaves', () => {
    openShell('pair').play(
      GUESTS,
      ...RUNNING.send,
      `PMX1# qm delsnapshot 100 two; pkill -f 'zfs send'
      @ advance 2s
      PMX1# cat /tmp/first; qm start 100
      => incomplete stream
      => VM is locked (snapshot-delete)
      PMX1# qm unlock 100; qm delsnapshot 100 two; zfs list -t snapshot
      !> @two`,
    );
  });
});

describe('a long stream', () => {
  const DATA = 'dd if=/dev/urandom of=/tank/big bs=1M count=4000; zfs snapshot tank@one';

  it.each([
    'zfs send tank@one | ssh PMX2 zfs recv tank/copy',
    'zfs send tank@one | zfs recv tank/copy',
    'zfs send tank@one >/dev/null',
    'zfs recv tank/copy </tank/stream',
  ])('takes its time: %s', (line) => {
    openShell('pair').play(
      STORAGE,
      `PMX1# ${DATA}; zfs send tank@one >/tank/stream
      @ advance 30s`,
      `PMX1# ${line} &
      @ advance 9s
      PMX1# jobs
      => Running
      @ advance 3s
      PMX1# jobs
      => Done`,
    );
  });

  it.each(["pkill -f 'zfs send'", 'kill %1'])('can be resumed after %s', (kill) => {
    openShell('pair').play(
      STORAGE,
      `PMX1# ${DATA}\n@ advance 15s`,
      `PMX1# zfs send tank@one | zfs recv -s tank/copy &
      @ advance 5s
      PMX1# ${kill}
      @ advance 2s
      PMX1# zfs send -t $(zfs get -Ho value receive_resume_token tank/copy) | zfs recv -s tank/copy
      @ advance 10s
      PMX1# cmp /tank/big /tank/copy/big && echo same
      => same`,
    );
  });

  it('continues in a copy of the World', () => {
    const { world: start } = openShell('pair').play(STORAGE, `PMX1# ${DATA}\n@ advance 15s`).simulation;
    const steps: InputStep[] = [
      { kind: 'shell.line', session: 'PMX1', text: 'zfs send -Rv tank@one | zfs recv tank/copy &' },
      { kind: 'advance', ms: 15_000 },
    ];
    const definition = { ...shellDefinition('pair', 1), start: () => structuredClone(start) };
    const { world, copies, chances } = runWithCopies(definition, steps, 730, structuredClone);
    expect(copies).toBe(chances);
    expect(world).toEqual(runUninterrupted(definition, steps));
  });
});
