import { describe, expect, it } from 'vitest';
import { haCluster, SETTLED_MS } from './ha-cluster.ts';

const CONFIG = 'ha-manager config';

describe('an HA resource', () => {
  it('is started on its current node, and listed with its settings', () => {
    const { run, advance } = haCluster([100, 101], []);
    expect(run('PMX1', 'ha-manager add 101 --max_restart 3 --comment "web server"')).toMatchObject({
      stdout: '',
      stderr: '',
      exitCode: 0,
    });
    run('PMX1', 'ha-manager add vm:100 --state stopped --failback 0').stdout;
    expect(run('PMX1', CONFIG).stdout).toBe(
      'vm:100\n\tfailback 0\n\tstate stopped\n\nvm:101\n\tcomment web server\n\tmax_restart 3\n\n',
    );
    advance(SETTLED_MS);
    expect(run('PMX1', 'qm status 101').stdout).toBe('status: running\n');
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: stopped\n');
  });

  it('changes only the given settings', () => {
    const { run } = haCluster([100]);
    expect(run('PMX1', 'ha-manager set 100 --max_relocate 2 --state stopped --comment x').stdout).toBe('');
    expect(run('PMX1', 'ha-manager set vm:100 --max_restart 0 --delete comment,state').stdout).toBe('');
    expect(run('PMX1', CONFIG).stdout).toBe('vm:100\n\tmax_relocate 2\n\tmax_restart 0\n\n');
  });

  it('keeps running when it is removed from HA', () => {
    const { run, advance } = haCluster([100]);
    advance(SETTLED_MS);
    expect(run('PMX1', 'ha-manager remove 100').stdout).toBe('');
    expect(run('PMX1', CONFIG).stdout).toBe('');
    advance(SETTLED_MS);
    expect(run('PMX1', 'qm status 100').stdout).toBe('status: running\n');
    expect(run('PMX1', 'ha-manager status').stdout).not.toContain('vm:100');
  });

  it('is also removed from its rules, unless --purge is 0', () => {
    const { run } = haCluster([100, 101, 102]);
    run('PMX1', 'ha-manager rules add node-affinity alone --resources vm:100 --nodes PMX1').stdout;
    run(
      'PMX1',
      'ha-manager rules add resource-affinity three --resources vm:100,vm:101,vm:102 --affinity positive',
    ).stdout;
    run('PMX1', 'ha-manager remove 101 --purge 0').stdout;
    expect(run('PMX1', 'cat /etc/pve/ha/rules.cfg').stdout).toContain('resources vm:100,vm:101,vm:102\n');
    run('PMX1', 'ha-manager remove 100').stdout;
    expect(run('PMX1', 'cat /etc/pve/ha/rules.cfg').stdout).toBe(
      'resource-affinity: three\n\taffinity positive\n\tresources vm:101,vm:102\n\n',
    );
  });
});

describe('a request is refused', () => {
  const { run, lose } = haCluster([100, 101, 102], [100, 101]);
  run('PMX1', 'ha-manager set 101 --state ignored').stdout;
  run('PMX1', "printf 'hostname: dns1\\n' > /etc/pve/nodes/PMX1/lxc/200.conf").stdout;
  run('PMX1', 'ha-manager rules add resource-affinity apart --resources vm:100,vm:101 --affinity negative')
    .stdout;

  const refusals: readonly [string, string][] = [
    ['add 100 --type ct', 'types does not match\n'],
    ['add vm:100', "create resource failed: resource ID 'vm:100' already defined\n"],
    ['add 999', 'unable to detect SID from VMID - VM/CT 999 does not exist\n'],
    ['add vm:999', "resource 'vm:999' does not exist in cluster\n"],
    ['add vm:200', "resource 'vm:200' - guest with ID 200 is not a VM\n"],
    ['add foo', "unable to parse service id 'foo'\n"],
    ['add 102 --group g', "invalid parameter 'group': ha groups have been migrated to rules\n"],
    ['set vm:102 --state stopped', "update resources config failed: no such resource 'vm:102'\n"],
    ['set vm:100 --delete colour', "update resources config failed: no such option 'colour'\n"],
    ['remove vm:102', "cannot delete service 'vm:102', not HA managed!\n"],
    ['migrate vm:102 PMX2', "resource 'vm:102' is not HA managed\n"],
    ['relocate 101 PMX2', "resource 'vm:101' is not HA managed\n"],
    ['crm-command stop 102 10', "resource 'vm:102' is not HA managed\n"],
    ['crm-command node-maintenance enable PMX9', "no such cluster node 'PMX9'\n"],
    [
      'add 102 --state run',
      "400 Parameter verification failed.\nstate: value 'run' does not have a value in the enumeration " +
        "'started, stopped, enabled, disabled, ignored'\nha-manager add <sid> [OPTIONS]\n",
    ],
    [
      'migrate 100 PMX_2',
      '400 Parameter verification failed.\nnode: invalid format - value does not look like a valid node name\n' +
        'ha-manager crm-command migrate <sid> <node>\n',
    ],
    ['migrate 100', '400 not enough arguments\nha-manager crm-command migrate <sid> <node>\n'],
    [
      'crm-command disarm-ha gone',
      "400 Parameter verification failed.\nresource-mode: value 'gone' does not have a value in the enumeration " +
        "'freeze, ignore'\nha-manager crm-command disarm-ha <resource-mode>\n",
    ],
  ];

  it.each(refusals)('ha-manager %s', (args, stderr) => {
    const before = run('PMX1', CONFIG).stdout;
    expect(run('PMX1', `ha-manager ${args}`)).toMatchObject({ stdout: '', stderr, exitCode: 255 });
    expect(run('PMX1', CONFIG).stdout).toBe(before);
    expect(run('PMX1', 'cat /etc/pve/ha/crm_commands').stdout).toBe('');
  });

  it('without quorum', () => {
    lose('PMX2', 0);
    lose('PMX3', 10_000);
    const lock = "cfs-lock 'domain-ha' error: no quorum!\n";
    expect(run('PMX1', 'ha-manager add 102').stderr).toBe('cluster not ready - no quorum?\n');
    expect(run('PMX1', 'ha-manager set 100 --state stopped').stderr).toBe(
      `update resources config failed: ${lock}`,
    );
    expect(run('PMX1', 'ha-manager remove 100').stderr).toBe(`delete resource failed: ${lock}`);
    expect(run('PMX1', 'ha-manager migrate 100 PMX2').stderr).toBe(lock);
  });
});

describe('a service in error', () => {
  const { run } = haCluster([100]);
  const inError = JSON.stringify({
    master_node: 'PMX1',
    node_status: { PMX1: 'online' },
    service_status: { 'vm:100': { state: 'error', node: 'PMX1', uid: 'x' } },
  });
  run('PMX1', `printf '${inError}' > /etc/pve/ha/manager_status`).stdout;
  const stderr = "service 'vm:100' in error state, must be disabled and fixed first\n";

  it.each(['set 100 --state started', 'set 100 --comment x', 'migrate 100 PMX2', 'crm-command stop 100 0'])(
    'rejects %s',
    (args) => {
      expect(run('PMX1', `ha-manager ${args}`)).toMatchObject({ stdout: '', stderr, exitCode: 255 });
      expect(run('PMX1', 'ha-manager status').stdout).toContain('service vm:100 (PMX1, error)\n');
    },
  );

  it('can be disabled', () => {
    expect(run('PMX1', 'ha-manager set 100 --state disabled')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(run('PMX1', 'ha-manager status').stdout).toContain('service vm:100 (PMX1, clearing error flag)\n');
  });
});

describe('the aliases of crm-command', () => {
  const { run } = haCluster([]);

  it('are not listed, and cannot be abbreviated', () => {
    expect(run('PMX1', 'ha-manager help').stdout).not.toContain('ha-manager migrate');
    expect(run('PMX1', 'ha-manager mig 100 PMX2').stderr).toMatch(
      /^ERROR: unknown command 'ha-manager mig'\n/,
    );
    expect(run('PMX1', 'ha-manager crm mig').stderr).toContain('400 not enough arguments\n');
  });
});
