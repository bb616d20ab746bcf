import { describe, expect, it } from 'vitest';
import { haCluster, SETTLED_MS } from './ha-cluster.ts';

const HEAD = '      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID       \n';
/** Lines of a VM's config that contain random values or timestamps. */
const VOLATILE_LINES = /^(?:meta|smbios1|vmgenid): .*\n/gm;
const BAD = '400 Parameter verification failed.\n';

describe('a VM', () => {
  it('is created, shown and changed', () => {
    const { run } = haCluster([]);
    expect(run('PMX1', 'qm list')).toMatchObject({ stdout: '', exitCode: 0 });
    expect(run('PMX1', 'qm create 104 --name web1 --memory 2048 --cores 2')).toMatchObject({
      stdout: '',
      stderr: '',
      exitCode: 0,
    });
    expect(run('PMX1', 'qm config 104').stdout.replace(VOLATILE_LINES, '')).toBe(
      'boot: \ncores: 2\nmemory: 2048\nname: web1\n',
    );
    expect(run('PMX1', 'qm set 104 --memory 4096 --onboot 1').stdout).toBe(
      'update VM 104: -memory 4096 -onboot 1\n',
    );
    expect(run('PMX1', 'cat /etc/pve/qemu-server/104.conf').stdout.replace(VOLATILE_LINES, '')).toBe(
      'boot: \ncores: 2\nmemory: 4096\nname: web1\nonboot: 1\n',
    );
    run('PMX1', 'qm create 101').stdout;
    expect(run('PMX1', 'qm list').stdout).toBe(
      `${HEAD}       101 VM 101               stopped    512                0.00 0         \n` +
        '       104 web1                 stopped    4096               0.00 0         \n',
    );
    expect(run('PMX2', 'qm list').stdout).toBe('');
  });

  it('gets "not simulated" for real qm commands, and "unknown" only for invalid ones', () => {
    const { run } = haCluster([100], []);
    expect(run('PMX1', 'qm mtunnel')).toMatchObject({
      stderr: 'qm mtunnel: not simulated yet\n',
      exitCode: 255,
    });
    expect(run('PMX1', 'qm set 100 --scsi99 x').stderr).toContain('Unknown option: scsi99');
    expect(run('PMX1', 'qm strat 100').stderr).toContain("ERROR: unknown command 'qm strat'");
  });

  it('is started and stopped without output, and listed with its PID', () => {
    const { run, world, advance } = haCluster([100], []);
    expect(run('PMX1', 'qm start 100')).toMatchObject({ stdout: '', stderr: '', exitCode: 0 });
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: running\n');
    const pid = world.guests.running.PMX1?.['100']?.pid;
    expect(run('PMX1', 'qm list').stdout).toContain(` running    512                0.00 ${pid} `);
    expect(run('PMX1', 'qm start 100')).toMatchObject({ stderr: 'VM 100 already running\n', exitCode: 255 });
    expect(run('PMX1', 'qm stop 100')).toMatchObject({ stdout: '', stderr: '', exitCode: 0 });
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: stopped\n');
    run('PMX1', 'qm start 100').stdout;
    advance(SETTLED_MS);
    const shutdown = run('PMX1', 'qm shutdown 100');
    expect(shutdown).toMatchObject({ stdout: '', stderr: '', exitCode: 0 });
    expect(shutdown.tookMs).toBeGreaterThan(1000);
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: stopped\n');
    expect(run('PMX1', 'qm shutdown 100; qm stop 100')).toMatchObject({ stderr: '', exitCode: 0 });
  });

  it('times out if it ignores a shutdown, unless --forceStop is given', () => {
    const { run } = haCluster([100], []);
    run('PMX1', 'qm start 100').stdout;
    expect(run('PMX1', 'qm shutdown 100 --timeout 2')).toMatchObject({
      stderr: 'VM quit/powerdown failed - got timeout\n',
      exitCode: 255,
    });
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: running\n');
    expect(run('PMX1', 'qm shutdown 100 --timeout 1 --forceStop')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: stopped\n');
  });

  it('migrates with its config file, stopped or running', () => {
    const { run } = haCluster([100], []);
    expect(run('PMX1', 'qm migrate 100 PMX2')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(run('PMX2', 'qm list').stdout).toContain('       100 ');
    run('PMX2', 'qm start 100').stdout;
    expect(run('PMX2', 'qm migrate 100 PMX3 --online').exitCode).toBe(0);
    expect(run('PMX3', 'qm status 100').stdout).toBe('status: running\n');
    expect(run('PMX2', 'qm status 100').exitCode).toBe(255);
  });

  it('migrates offline when stopped, even with --online', () => {
    const { run } = haCluster([100], []);
    expect(run('PMX1', 'qm migrate 100 PMX2 --online')).toMatchObject({
      stderr: "VM isn't running. Doing offline migration instead.\n",
      exitCode: 0,
    });
    expect(run('PMX2', 'qm status 100').stdout).toBe('status: stopped\n');
  });

  it('is destroyed, and removed from HA with --purge', () => {
    const { run } = haCluster([100, 101], [101]);
    expect(run('PMX1', 'qm destroy 100 --purge')).toMatchObject({
      stdout: 'purging VM 100 from related configurations..\n',
      exitCode: 0,
    });
    expect(run('PMX1', 'ha-manager set 101 --state ignored; qm destroy 101').stderr).toBe(
      'unable to remove VM 101 - used in HA resources and purge parameter not set.\n',
    );
    expect(run('PMX1', 'qm destroy 101 --purge').stdout).toBe(
      'purging VM 101 from related configurations..\nNOTE: removed VM 101 from HA resource configuration.\n',
    );
    expect(run('PMX1', 'ha-manager config; qm list').stdout).toBe('');
  });
});

describe('qm refuses', () => {
  const { run, lose } = haCluster([100, 101, 102], []);
  run('PMX1', 'qm start 100; qm migrate 102 PMX2').stdout;
  run('PMX1', "printf 'hostname: dns1\\n' > /etc/pve/nodes/PMX1/lxc/200.conf").stdout;

  const refusals: readonly [string, string][] = [
    ['create 100', "unable to create VM 100 - VM 100 already exists on node 'PMX1'\n"],
    ['create 102', "unable to create VM 102 - VM 102 already exists on node 'PMX2'\n"],
    ['create 200', "unable to create VM 200 - CT 200 already exists on node 'PMX1'\n"],
    ['create 99', `${BAD}vmid: value must have a minimum value of 100\nqm create <vmid> [OPTIONS]\n`],
    ['create web', `${BAD}vmid: type check ('integer') failed - got 'web'\nqm create <vmid> [OPTIONS]\n`],
    ['status 999', "Configuration file 'nodes/PMX1/qemu-server/999.conf' does not exist\n"],
    ['config 102', "Configuration file 'nodes/PMX1/qemu-server/102.conf' does not exist\n"],
    ['start 102', "Configuration file 'nodes/PMX1/qemu-server/102.conf' does not exist\n"],
    ['stop 200', "Configuration file 'nodes/PMX1/qemu-server/200.conf' does not exist\n"],
    ['shutdown 999', "Configuration file 'nodes/PMX1/qemu-server/999.conf' does not exist\n"],
    ['set 999 --memory 64', "Configuration file 'nodes/PMX1/qemu-server/999.conf' does not exist\n"],
    ['set 100', 'no options specified\n'],
    ['destroy 999', "Configuration file 'nodes/PMX1/qemu-server/999.conf' does not exist\n"],
    ['destroy 100', 'VM 100 is running - destroy failed\n'],
    ['migrate 100 PMX1', `${BAD}target: target is local node.\nqm migrate <vmid> <target> [OPTIONS]\n`],
    ['migrate 100 PMX9', "no such cluster node 'PMX9'\n"],
    ['migrate 999 PMX2', "Configuration file 'nodes/PMX1/qemu-server/999.conf' does not exist\n"],
    ['migrate 100 PMX2', "can't migrate running VM without --online\n"],
    [
      'migrate 100 -PMX2',
      'Unknown option: PMX2\n400 unable to parse option\nqm migrate <vmid> <target> [OPTIONS]\n',
    ],
    ['migrate 100', '400 not enough arguments\nqm migrate <vmid> <target> [OPTIONS]\n'],
    [
      'migrate 100 PMX_2',
      `${BAD}target: invalid format - value does not look like a valid node name\nqm migrate <vmid> <target> [OPTIONS]\n`,
    ],
  ];

  it.each(refusals)('%s', (words, stderr) => {
    expect(run('PMX1', `qm ${words}`)).toMatchObject({ stdout: '', stderr, exitCode: 255 });
    expect(run('PMX1', 'qm status 100; qm status 101').stdout).toBe('status: running\nstatus: stopped\n');
  });

  it('commands that need quorum after it is lost', () => {
    lose('PMX2', 0);
    lose('PMX3', 10_000);
    const noQuorum = 'cluster not ready - no quorum?\n';
    expect(run('PMX1', 'qm start 101').stderr).toBe(noQuorum);
    expect(run('PMX1', 'qm create 150').stderr).toBe(noQuorum);
    expect(run('PMX1', 'qm migrate 100 PMX2 --online').stderr).toBe(noQuorum);
    expect(run('PMX1', 'qm set 100 --memory 64').stderr).toMatch(
      /^unable to open file '\/etc\/pve\/nodes\/PMX1\/qemu-server\/100\.conf\.tmp\.\d+' - Permission denied\n$/,
    );
    expect(run('PMX1', 'qm stop 100')).toMatchObject({ stderr: '', exitCode: 0 });
  });
});

describe('an HA-managed VM', () => {
  it('is started, stopped and migrated by HA, to which qm forwards the request', () => {
    const { run, advance } = haCluster([100]);
    advance(SETTLED_MS);
    expect(run('PMX1', 'qm migrate 100 PMX2 --online')).toMatchObject({
      stdout: 'Requesting HA migration for VM 100 to node PMX2\n',
      exitCode: 0,
    });
    expect(run('PMX1', 'cat /etc/pve/ha/crm_commands').stdout).toBe('migrate vm:100 PMX2\n');
    advance(SETTLED_MS);
    expect(run('PMX2', 'qm status 100').stdout).toBe('status: running\n');
    expect(run('PMX2', 'qm shutdown 100 --timeout 90').stdout).toBe('Requesting HA stop for VM 100\n');
    expect(run('PMX1', 'cat /etc/pve/ha/crm_commands').stdout).toBe('stop vm:100 90\n');
    advance(SETTLED_MS);
    expect(run('PMX2', 'qm status 100').stdout).toBe('status: stopped\n');
    expect(run('PMX1', 'ha-manager config').stdout).toBe('vm:100\n\tstate stopped\n\n');
    expect(run('PMX2', 'qm start 100').stdout).toBe('Requesting HA start for VM 100\n');
    expect(run('PMX1', 'ha-manager config').stdout).toBe('vm:100\n\tstate started\n\n');
    advance(SETTLED_MS);
    expect(run('PMX2', 'qm status 100').stdout).toBe('status: running\n');
    expect(run('PMX2', 'qm stop 100').stdout).toBe('Requesting HA stop for VM 100\n');
    advance(SETTLED_MS);
    expect(run('PMX1', 'ha-manager status').stdout).toContain('service vm:100 (PMX2, stopped)\n');
  });

  it('gets the error and the failed command when HA rejects a request', () => {
    const { run, advance, lose } = haCluster([100, 101]);
    run('PMX1', 'ha-manager rules add resource-affinity apart --resources vm:100,vm:101 --affinity negative')
      .stdout;
    advance(SETTLED_MS);
    const [own, otherNode] = ['100', '101'].map(
      (vmid) =>
        new RegExp(`service vm:${vmid} \\((PMX\\d)`).exec(run('PMX1', 'ha-manager status').stdout)?.[1] ?? '',
    );
    expect(run(own ?? '', `qm migrate 100 ${otherNode} --online`)).toMatchObject({
      stdout: expect.stringMatching(
        new RegExp(
          `^Requesting HA migration for VM 100 to node ${otherNode}\ncannot migrate resource 'vm:100' to node '${otherNode}':\n\n- resource .*\n$`,
        ),
      ),
      stderr: `command 'ha-manager migrate vm:100 ${otherNode}' failed: exit code 255\n`,
      exitCode: 255,
    });
    const others = ['PMX1', 'PMX2', 'PMX3'].filter((node) => node !== own);
    for (const node of others) lose(node, 0);
    advance(10_000);
    expect(run(own ?? '', 'qm stop 100')).toMatchObject({
      stdout: "Requesting HA stop for VM 100\ncfs-lock 'domain-ha' error: no quorum!\n",
      stderr: "command 'ha-manager crm-command stop vm:100 0' failed: exit code 255\n",
      exitCode: 255,
    });
  });

  it('is controlled directly by qm in the state ignored', () => {
    const { run } = haCluster([100]);
    expect(run('PMX1', 'ha-manager set 100 --state ignored; qm start 100; qm status 100').stdout).toBe(
      'status: running\n',
    );
  });
});
