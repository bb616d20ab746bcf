import { describe, expect, it } from 'vitest';
import { corosyncConf, importOrThrow } from './support.ts';

const NOW = 'Tue Mar  3 10:00:00 2026';
const run = (command: string, output = '') => `root@elm:~# ${command}\n${output}\n`;
const read = (text: string) => importOrThrow(`${corosyncConf(['elm', 'oak', 'ash'])}${text}`).inventory;

function status({
  master = `(active, ${NOW})`,
  fencing = '',
  oak = `active, ${NOW}`,
  state = 'started',
} = {}) {
  const lrms = `lrm ash (idle, ${NOW})\nlrm elm (active, ${NOW})\nlrm oak (${oak})`;
  return run(
    'ha-manager status',
    `quorum OK\nmaster elm ${master}\n${fencing}\n${lrms}\nservice vm:100 (oak, ${state})`,
  );
}

describe('ha-manager status', () => {
  it('is read completely from a working cluster', () => {
    const inventory = read(status({ fencing: 'fencing armed (CRM watchdog active)' }));
    expect(inventory).toMatchObject({ master: 'elm', haFault: undefined, flaws: undefined });
    expect(inventory.read).toEqual(expect.arrayContaining(['haResources', 'haStatus']));
    expect(inventory.nodes.map(({ lrm }) => lrm)).toEqual(['active', 'active', 'idle']);
  });

  it.each([
    [{ fencing: 'fencing disarmed, resource mode: freeze (CRM watchdog released)' }, 'disarmed'],
    [{ fencing: 'fencing disarming, resource mode: ignore (CRM watchdog active)' }, 'disarmed'],
    [{ master: `(active, ${NOW}) - disarmed, resource mode: ignore` }, 'disarmed'],
    [{ oak: `disarm mode, watchdog released, ${NOW}` }, 'disarmed'],
    [{ state: 'ignore' }, 'disarmed'],
    [{ master: `(old timestamp - dead?, ${NOW})` }, 'noMaster'],
    [{ master: `(idle, ${NOW})` }, 'noMaster'],
    [{ master: `(idle, ${NOW})`, state: 'ignored' }, undefined],
    [{ master: `(detected time drift!, ${NOW})` }, 'unknown'],
    [{ fencing: 'fencing paused (CRM watchdog active)' }, 'unknown'],
  ])('maps %j to the fault %s', (lines, fault) => {
    const { haFault, flaws } = read(status(lines));
    expect([haFault, flaws !== undefined]).toEqual([fault, fault === 'unknown']);
  });

  it.each([
    ['maintenance mode, watchdog active', 'maintenance'],
    ['restart mode', 'stopped'],
    ['shutdown mode', 'stopped'],
    ['lost_agent_lock', 'stopped'],
    ['old timestamp - dead?', 'stopped'],
    ['wait_for_agent_lock', 'unknown'],
    ['unable to read lrm status', 'unknown'],
    ['detected time drift!', 'unknown'],
    ['dozing', 'unknown'],
  ])('maps the LRM state %s to %s', (word, lrm) => {
    const { nodes, flaws } = read(status({ oak: `${word}, ${NOW}` }));
    expect([nodes[1]?.lrm, flaws !== undefined]).toEqual([lrm, lrm === 'unknown']);
  });

  it.each([
    ['starting', 'started', undefined],
    ['request_stop', 'stopped', true],
    ['clearing error flag', 'disabled', true],
    ['deleting', 'ignored', undefined],
    ['error', 'error', undefined],
    ['freeze', 'freeze', undefined],
    ['queued', 'queued', undefined],
    ['fence', 'recovery', undefined],
    ['recovery', 'recovery', undefined],
    ['relocate', 'busy', undefined],
    ['dozing', 'unknown', undefined],
  ])('maps the resource state %s to %s', (state, haState, isStopped) => {
    const { guests, flaws } = read(`${status({ state })}vm: 100\n state started`);
    expect(guests).toMatchObject([{ haState, isStopped, isHa: haState !== 'ignored' || undefined }]);
    expect(flaws !== undefined).toBe(haState === 'unknown' || isStopped === true);
  });

  it('keeps the LRM of a node that pvecm status lists by its address', () => {
    const members =
      'Nodeid Votes Name\n0x00000001 1 10.0.0.1 (local)\n0x00000002 1 10.0.0.2\n0x00000003 1 10.0.0.3';
    for (const rest of ['', corosyncConf(['elm', 'oak', 'ash'])]) {
      const { nodes } = importOrThrow(run('pvecm status', members) + status() + rest).inventory;
      expect(nodes.find(({ name }) => name === 'ash')?.lrm).toBe('idle');
    }
  });

  it('distinguishes a stopped LRM from a node that is offline', () => {
    const oak = 'old timestamp - dead?, Tue Mar  3 08:00:00 2026';
    const isOffline = (text: string) => read(text).nodes[1]?.isOffline;
    expect(isOffline(status({ oak, state: 'fence' }))).toBe(true);
    expect(isOffline(status({ oak: oak.replace(/.*\?/, 'maintenance mode'), state: 'stopped' }))).toBe(true);
    expect(isOffline(status({ oak, state: 'freeze' }))).toBeUndefined();
    expect(isOffline(`${status({ oak })}Nodeid Votes Name\n2 1 oak`)).toBeUndefined();
  });

  it('reports a missing master only for a complete output with resources', () => {
    const outputs = ['quorum OK\nservice vm:100 (oak, queued)', 'quorum OK', 'service vm:100 (oak, queued)'];
    const results = outputs.map((output) => read(run('ha-manager status', output)));
    expect(results.map(({ haFault, read }) => [haFault, read?.includes('haStatus')])).toEqual([
      ['noMaster', true],
      [undefined, true],
      [undefined, false],
    ]);
  });

  it.each([
    status().replace('status', 'status | grep -v ct:'),
    `${status()}...`,
    status().replace('quorum OK', ''),
    status().replace(/master.*/, ''),
  ])('does not count the resources as read from an excerpt', (text) => {
    expect(read(text).read).toEqual(['corosync']);
  });

  it('leaves out a resource whose guest is gone', () => {
    expect(read('service vm:100 (---, not found)').guests).toEqual([]);
  });
});

describe('groups and rules', () => {
  const file = (name: string, text = '') => run(`cat /etc/pve/ha/${name}.cfg`, text);
  const version = (major: number) => run('pveversion', `pve-manager/${major}.1.1/abc`);
  const GROUP = 'group: left\n nodes elm:2,oak\n restricted 1';
  const GROUPED = file('resources', 'vm: 100\n group left');

  it('reads a restricted group, and says when it is missing', () => {
    const nodes = [
      { name: 'elm', priority: 2 },
      { name: 'oak', priority: 0 },
    ];
    expect(read(GROUPED + GROUP).guests[0]?.rule).toEqual({
      id: 'left',
      isGroup: true,
      isStrict: true,
      nodes,
    });
    expect(read(GROUPED).guests[0]?.isGroupUnknown).toBe(true);
  });

  it('converts a negative node affinity into a list of the other nodes', () => {
    const rule = 'node-affinity: away\n affinity negative\n nodes oak\n resources vm:100';
    expect(read(status() + rule).guests[0]?.rule?.nodes.map(({ name }) => name)).toEqual(['elm', 'ash']);
  });

  it('reads resource affinity unless it is disabled', () => {
    const rule = 'vm: 101\n\nresource-affinity: pair\n affinity negative\n resources vm:100,vm:101';
    expect(read(status() + rule).affinities).toEqual([{ id: 'pair', isApart: true, guests: [100, 101] }]);
    expect(read(`${status()}${rule}\n disable`).affinities).toBeUndefined();
  });

  it.each([
    ['rules on version 9', version(9) + file('rules'), true],
    ['rules on version 8', version(8) + file('rules'), false],
    ['groups on version 9', version(9) + GROUPED + file('groups', GROUP), false],
    ['no groups on version 8', version(8) + file('groups'), true],
    ['groups without their members', version(8) + file('groups', GROUP), false],
    ['groups in use', GROUPED + run('ha-manager groupconfig', GROUP), true],
    ['no groups on an unknown version', file('groups'), false],
    ['both files', file('groups') + file('rules'), true],
    ['an unknown affinity', file('rules', 'resource-affinity: a\n affinity loose\n resources vm:100'), false],
    ['an unknown type of rule', version(9) + file('rules', 'rack-affinity: a\n resources vm:100'), false],
  ])('judges whether %s are all the rules', (_, text, isRead) => {
    expect(read(status() + text).read?.includes('haRules')).toBe(isRead);
  });

  it('marks the placement of a guest as unknown if the rules table shows an enabled rule', () => {
    const table = (enabled: number) =>
      run('ha-manager rules config', `│ ${enabled} │ in use │ near │ node-affinity │ vm:100 │ │`);
    const unknown = [1, 0].map((enabled) => read(status() + table(enabled)).guests[0]?.isGroupUnknown);
    expect(unknown).toEqual([true, undefined]);
  });

  it('reads the scheduler', () => {
    const config = run('cat /etc/pve/datacenter.cfg', 'keyboard: de\ncrs: ha-rebalance-on-start=1,ha=static');
    expect(read(config).scheduler).toBe('static');
    expect(read(status({ master: `(active, ${NOW}) - dynamic load CRS` })).scheduler).toBe('dynamic');
  });
});
