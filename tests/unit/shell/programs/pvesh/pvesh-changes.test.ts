/**
 * `pvesh set`, `create` and `delete` have the same effects as the equivalent commands of `qm`, `pvesm` and the other
 * tools.
 */
import { describe, expect, it } from 'vitest';
import { apiPaths } from '#shell/api/path-table.ts';
import { openShell } from '../../../support/shell.ts';

describe('pvesh create, set and delete', () => {
  const cluster = openShell('pair');
  const run = (line: string, host = 'PMX1') => cluster.run(host, line);
  const upid = (node: string, type: string) => new RegExp(`^UPID:${node}:\\S+:${type}:300:root@pam:\\n$`);

  it("acts like the equivalent qm command, and prints the task's UPID", () => {
    const created = run('pvesh create /nodes/PMX1/qemu --vmid 300 --name web --memory 512');
    expect(created).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(upid('PMX1', 'qmcreate')) });
    expect(run('pvesh create /nodes/PMX1/qemu/300/status/start').stdout).toMatch(upid('PMX1', 'qmstart'));
    expect(run('qm status 300').stdout).toBe('status: running\n');
    const task = run('pvesh create /nodes/PMX1/qemu/300/snapshot --snapname one').stdout.split('\n').at(-2);
    expect(run(`pvenode task status ${task} --output-format json`).stdout).toContain('"exitstatus":"OK"');
    expect(run('qm listsnapshot 300').stdout).toContain('one');
    expect(run('pvesh delete /nodes/PMX1/qemu/300/snapshot/one').exitCode).toBe(0);
    expect(run('qm listsnapshot 300').stdout).not.toContain('one');
  });

  it('also prints the UPID of a failed task', () => {
    expect(run('pvesh create /nodes/PMX1/qemu/300/status/start')).toMatchObject({
      exitCode: 0,
      stderr: 'VM 300 already running\n',
      stdout: expect.stringMatching(upid('PMX1', 'qmstart')),
    });
  });

  it('changes settings without a task', () => {
    expect(run('pvesh set /nodes/PMX1/qemu/300/config --name shop').exitCode).toBe(0);
    expect(run('qm config 300').stdout).toContain('name: shop\n');
    expect(run('pvesh create /cluster/ha/resources --sid vm:300 --state stopped')).toMatchObject({
      exitCode: 0,
      stdout: '',
    });
    expect(run('pvesh set /cluster/ha/resources/vm:300 --state ignored').exitCode).toBe(0);
    expect(run('ha-manager config').stdout).toBe('vm:300\n\tstate ignored\n\n');
    expect(run('pvesh delete /cluster/ha/resources/vm:300').exitCode).toBe(0);
    expect(run('ha-manager config').stdout).toBe('');
  });

  it('returns the name and type of a new storage', () => {
    const add = 'pvesh create /storage --storage iso --type dir --path /srv/iso --output-format json';
    expect(run(add).stdout).toBe('{"storage":"iso","type":"dir"}\n');
    expect(run('pvesh delete /storage/iso').stdout).toBe('');
    expect(run('cat /etc/pve/storage.cfg').stdout).not.toContain('iso\n');
  });

  it('proxies a request to another node', () => {
    run('pvesh create /nodes/PMX1/qemu/300/status/stop');
    run('pvesh create /nodes/PMX1/qemu/300/migrate --target PMX2');
    expect(run('pvesh create /nodes/PMX2/qemu/300/status/start').stdout).toMatch(upid('PMX2', 'qmstart'));
    expect(run('pvesh create /nodes/PMX2/qemu/300/status/start').stderr).toBe('VM 300 already running\n');
    const gone = run('pvesh delete /nodes/PMX2/qemu/301');
    expect(gone.exitCode).toBe(255);
    expect(gone.stderr).toMatch(/^Configuration file .* does not exist\nproxy handler failed: command /);
  });

  it('requires the parameters that are not part of the path', () => {
    expect(run('pvesh create /storage --type dir')).toMatchObject({
      exitCode: 255,
      stderr: `400 Parameter verification failed.
storage: property is missing and it is not optional
pvesh create <api_path> --storage <string> --type <string> [OPTIONS] [FORMAT_OPTIONS]
`,
    });
    expect(run('pvesh usage /nodes/PMX1/qemu/300/status/stop --command create').stdout).toBe(
      'USAGE: pvesh create /nodes/PMX1/qemu/300/status/stop [OPTIONS]\n',
    );
    expect(run('pvesh create /cluster/replication --id 300-0 --target PMX1').stderr).toContain(
      'type: property is missing and it is not optional\n',
    );
  });

  it('reboots a node', () => {
    run('pvesh create /nodes/PMX2/status --command reboot');
    cluster.advance(300_000);
    expect(run('uptime -p', 'PMX2').stdout).toMatch(/^up [1-4] minutes?\n$/);
  });
});

describe('the paths of the API', () => {
  it('are unique', () => {
    const patterns = apiPaths.map(({ pattern }) => pattern);
    expect(new Set(patterns).size).toBe(patterns.length);
  });
});
