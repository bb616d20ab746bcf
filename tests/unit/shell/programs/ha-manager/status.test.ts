import { describe, expect, it } from 'vitest';
import { haCluster, SETTLED_MS } from './ha-cluster.ts';

const STATUS = 'ha-manager status';

/** Masks the timestamps, which have their own test. */
function maskTimestamps(text: string): string {
  return text.replace(/, \w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}\)/g, ', TIME)');
}

function serviceLine(text: string, sid: string): string | undefined {
  return text.split('\n').find((line) => line.startsWith(`service ${sid} `));
}

describe('ha-manager status', () => {
  it('lists no master or LRM before the first resource is added', () => {
    const { run } = haCluster([100], []);
    expect(run('PMX1', STATUS).stdout).toBe('quorum OK\nfencing standby (CRM watchdog standby)\n');
  });

  it('shows a new resource as queued, then starting, then started', () => {
    const { run, advance } = haCluster([100]);
    const seen: string[] = [];
    for (let second = 0; second < 60; second++) {
      const line = serviceLine(run('PMX1', STATUS).stdout, 'vm:100') ?? '';
      if (seen.at(-1) !== line) seen.push(line);
      advance(1000);
    }
    expect(seen).toEqual(['queued', 'starting', 'started'].map((word) => `service vm:100 (PMX1, ${word})`));
  });

  it('is the same on every node', () => {
    const { run, advance } = haCluster([101, 100]);
    advance(SETTLED_MS);
    const text = maskTimestamps(run('PMX1', STATUS).stdout);
    expect(text).toMatch(
      /^quorum OK\nmaster PMX\d \(active, TIME\)\nfencing armed \(CRM watchdog active\)\n/,
    );
    expect(text).toContain(
      'lrm PMX1 (active, watchdog active, TIME)\n' +
        'lrm PMX2 (idle, watchdog standby, TIME)\n' +
        'lrm PMX3 (idle, watchdog standby, TIME)\n' +
        'service vm:100 (PMX1, started)\nservice vm:101 (PMX1, started)\n',
    );
    expect(maskTimestamps(run('PMX3', STATUS).stdout)).toBe(text);
  });

  it('prints timestamps in ctime format', () => {
    const { run, advance } = haCluster([100]);
    advance(SETTLED_MS);
    expect(run('PMX1', STATUS).stdout).toMatch(
      /lrm PMX1 \(active, watchdog active, Mon Mar {2}2 09:00:\d\d 2026\)\n/,
    );
  });

  it('marks a dead node by its old timestamp, and follows its guest through recovery', () => {
    const { run, advance, lose } = haCluster([100]);
    advance(SETTLED_MS);
    lose('PMX1', 15_000);
    expect(run('PMX2', STATUS).stdout).toMatch(/lrm PMX1 \(active, watchdog active, /);
    advance(25_000);
    const old = run('PMX2', STATUS).stdout;
    expect(old).toMatch(/lrm PMX1 \(old timestamp - dead\?, watchdog standby, /);
    expect(serviceLine(old, 'vm:100')).toBe('service vm:100 (PMX1, started)');
    const seen: (string | undefined)[] = [];
    for (let step = 0; step < 240; step++) {
      const line = serviceLine(run('PMX2', STATUS).stdout, 'vm:100');
      if (seen.at(-1) !== line) seen.push(line);
      advance(1000);
    }
    const [, fenced, ...rest] = seen;
    expect(fenced).toBe('service vm:100 (PMX1, fence)');
    expect(rest.at(-1)).toMatch(/^service vm:100 \(PMX[23], started\)$/);
    expect(rest.at(-2)).toMatch(/^service vm:100 \(PMX[23], starting\)$/);
  });

  it('shows only old timestamps without quorum', () => {
    const { run, advance, lose } = haCluster([100]);
    advance(SETTLED_MS);
    lose('PMX1', 0);
    lose('PMX3', 45_000);
    const text = run('PMX2', STATUS).stdout;
    expect(text).toMatch(/^quorum No quorum on node 'PMX2'!\nmaster PMX\d \(old timestamp - dead\?, /);
    expect(text.match(/old timestamp - dead\?/g)).toHaveLength(4);
  });

  it('shows a guest that is missing, ignored or stopping', () => {
    const { run, advance } = haCluster([100, 101, 102]);
    advance(SETTLED_MS);
    run('PMX1', 'ha-manager set 100 --state ignored; ha-manager set 101 --state stopped').stdout;
    run('PMX1', 'rm /etc/pve/nodes/PMX1/qemu-server/102.conf').stdout;
    const text = run('PMX1', STATUS).stdout;
    expect(serviceLine(text, 'vm:100')).toMatch(/, ignored\)$/);
    expect(serviceLine(text, 'vm:101')).toMatch(/, stopping\)$/);
    expect(serviceLine(text, 'vm:102')).toMatch(/, not found\)$/);
    run('PMX1', 'ha-manager set 101 --state disabled').stdout;
    advance(SETTLED_MS * 3);
    expect(serviceLine(run('PMX1', STATUS).stdout, 'vm:101')).toBe('service vm:101 (PMX1, disabled)');
  });

  it('appends the full cluster state with sorted keys for --verbose', () => {
    const { run, advance } = haCluster([100]);
    advance(SETTLED_MS);
    const [short = '', state = ''] = run('PMX1', 'ha-manager status --verbose').stdout.split(
      'full cluster state:\n',
    );
    expect(maskTimestamps(short)).toBe(maskTimestamps(run('PMX1', STATUS).stdout));
    expect(JSON.parse(state)).toMatchObject({
      lrm_status: { PMX1: { mode: 'active', state: 'active' }, PMX2: { results: {} } },
      manager_status: { service_status: { 'vm:100': { node: 'PMX1', running: 1, state: 'started' } } },
      quorum: { node: 'PMX1', quorate: '1' },
    });
    expect(state).toMatch(/^\{\n {3}"lrm_status" : \{\n {6}"PMX1" : \{\n {9}"mode" : "active",\n/);
    expect(state).toContain('         "results" : {},\n');
    expect(state).toMatch(/ {3}"quorum" : \{\n {6}"node" : "PMX1",\n {6}"quorate" : "1"\n {3}\}\n\}\n$/);
  });
});

describe('a request to move a guest', () => {
  it('is queued without output, and then executed', () => {
    const { run, advance } = haCluster([100]);
    advance(SETTLED_MS);
    expect(run('PMX1', 'ha-manager migrate vm:100 PMX3')).toMatchObject({
      stdout: '',
      stderr: '',
      exitCode: 0,
    });
    expect(run('PMX1', 'cat /etc/pve/ha/crm_commands').stdout).toBe('migrate vm:100 PMX3\n');
    advance(12_000);
    expect(serviceLine(run('PMX1', STATUS).stdout, 'vm:100')).toBe('service vm:100 (PMX1, migrate)');
    expect(run('PMX1', 'cat /etc/pve/ha/crm_commands').stdout).toBe('');
    advance(SETTLED_MS);
    expect(serviceLine(run('PMX1', STATUS).stdout, 'vm:100')).toBe('service vm:100 (PMX3, started)');
    expect(run('PMX1', 'ls /etc/pve/nodes/PMX3/qemu-server').stdout).toBe('100.conf\n');
  });

  it('names the guests with positive affinity, and is refused by negative affinity', () => {
    const { run, advance } = haCluster([100, 101, 102]);
    run(
      'PMX1',
      'ha-manager rules add resource-affinity together --resources vm:100,vm:101 --affinity positive',
    ).stdout;
    run('PMX1', 'ha-manager rules add resource-affinity apart --resources vm:100,vm:102 --affinity negative')
      .stdout;
    advance(SETTLED_MS * 2);
    const conflictingNode = /service vm:102 \((PMX\d)/.exec(run('PMX1', STATUS).stdout)?.[1];
    const ownAt = /service vm:100 \((PMX\d)/.exec(run('PMX1', STATUS).stdout)?.[1];
    const free = ['PMX1', 'PMX2', 'PMX3'].find((node) => node !== conflictingNode && node !== ownAt);
    expect(run('PMX1', `ha-manager relocate 100 ${conflictingNode}`)).toMatchObject({
      stderr: `cannot relocate resource 'vm:100' to node '${conflictingNode}':\n\n- resource 'vm:102' on target node '${conflictingNode}' in negative affinity with resource 'vm:100'\n`,
      exitCode: 255,
    });
    expect(run('PMX1', `ha-manager migrate 100 ${free}`).stdout).toBe(
      `also migrate resource 'vm:101' in positive affinity with resource 'vm:100' to target node '${free}'\n`,
    );
    advance(SETTLED_MS);
    expect(run('PMX1', STATUS).stdout).toContain(`service vm:101 (${free}, started)\n`);
  });

  it("is rejected in the master's journal if the target is offline", () => {
    const { run, advance, lose } = haCluster([100]);
    advance(SETTLED_MS);
    const master = /master (PMX\d)/.exec(run('PMX1', STATUS).stdout)?.[1] ?? '';
    const off = ['PMX2', 'PMX3'].find((node) => node !== master) ?? '';
    lose(off, 90_000);
    expect(run('PMX1', `ha-manager migrate 100 ${off}`).exitCode).toBe(0);
    advance(12_000);
    expect(run(master, 'journalctl -u pve-ha-crm').stdout).toContain(
      `crm command error - node not online: migrate vm:100 ${off}`,
    );
  });
});
