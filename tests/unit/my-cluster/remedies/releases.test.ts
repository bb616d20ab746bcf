import { describe, expect, it } from 'vitest';
import { RISK_KINDS, type RiskCode } from '#my-cluster/risks/codes.ts';
import { fixOf, guestOf, nodesOf, withheld } from './support.ts';

describe.each(['oneLink', 'sharedPort', 'sharedBond', 'longToken', 'twoNode'] as const)('%s', (code) => {
  const ACTIVATE = expect.stringContaining('corosync -t');
  const steps = (releases: string[], haFault?: 'disarmed' | 'noMaster'): string[] =>
    fixOf(code, { nodes: nodesOf(...releases), twoNode: true, haFault }).lines.filter((line) =>
      /-ha|corosync -t/.test(line),
    );

  it.each([
    ['7.4', '7.4'],
    ['8.4', '8.4'],
    ['9.0', '9.1'],
    ['9.2', '9.1'],
    ['9.2', ''],
    ['9', '9'],
    ['', ''],
  ])('stops and starts the HA services on "%s" and "%s"', (...releases) => {
    expect(steps(releases)).toEqual([
      'a# systemctl stop pve-ha-lrm',
      'b# systemctl stop pve-ha-lrm',
      'a# systemctl stop pve-ha-crm',
      'b# systemctl stop pve-ha-crm',
      ACTIVATE,
      'a# systemctl start pve-ha-crm pve-ha-lrm',
      'b# systemctl start pve-ha-crm pve-ha-lrm',
    ]);
  });

  it.each(['9.2', '10.0'])('disarms and arms HA on %s', (release) => {
    expect(steps([release, '9.2'])).toEqual([
      'a# ha-manager crm-command disarm-ha freeze',
      ACTIVATE,
      'a# ha-manager crm-command arm-ha',
    ]);
  });

  it('does not arm HA that was disarmed before, or wait for a missing master', () => {
    expect(steps(['9.2', '9.2'], 'disarmed')).toEqual([ACTIVATE]);
    expect(steps(['9.2', '9.2'], 'noMaster')[0]).toBe('a# systemctl stop pve-ha-lrm');
  });
});

it.each(['7.4', '8.4', '9.0', '9.1', '', '9.2'])('every fix on "%s" that disarms HA says how', (release) => {
  // Only a cluster that has `disarm-ha` can report that it is disarmed.
  const codes = (Object.keys(RISK_KINDS) as RiskCode[]).filter((code) => code !== 'haDisarmed');
  const fixes = codes.map((code) => {
    const { fix, commands } = fixOf(code, { nodes: nodesOf(release, release), twoNode: true });
    return fix + JSON.stringify(commands);
  });
  if (release !== '9.2') expect(fixes.join()).not.toMatch(/arm-ha|auto-rebalance/);
  const disarming = fixes.filter((fix) => /Pause HA|HA (is )?paused/.test(fix));
  if (release !== '9.2') expect(fixes.join()).not.toMatch(/\b(?:dis)?arm(?:ed)?\b/i);
  expect(disarming).not.toEqual([]);
  for (const fix of disarming)
    expect(fix).toMatch(release === '9.2' ? /disarm-ha.* arm-ha/ : /stop pve-ha-lrm.*stop pve-ha-crm/);
});

describe('groups and rules', () => {
  const guests = [guestOf(100, { replicas: [{ node: 'b', schedule: '*/5', state: 'ok' }] })];
  const rule = { id: 'pin', isStrict: true, nodes: [{ name: 'a', priority: 0 }] };
  const pinned = [
    guestOf(100, { rule, storages: ['nas'] }),
    guestOf(101, { rule, storages: ['nas'], type: 'ct', isStopped: true }),
  ];
  const place = [{ guest: 100, name: 'pin' }];

  it.each([
    ['7.4', 'groupadd'],
    ['8.4', 'groupadd'],
    ['9.0', 'rules add'],
  ])('%s uses %s', (release, command) => {
    expect(fixOf('partialReplica', { guests, nodes: nodesOf(release, release, '') }).lines[0]).toContain(
      command,
    );
  });

  it('names the required release if none was read', () => {
    expect(fixOf('partialReplica', { guests, nodes: nodesOf('', '', '') }).commands[0]?.condition).toContain(
      'needs Proxmox VE 9',
    );
  });

  it.each(['partialReplica', 'notHa', 'rule'] as const)('%s waits for the end of an upgrade', (code) => {
    expect(fixOf(code, { guests, nodes: nodesOf('9.0', '8.4', '8.4') })).toMatchObject(
      withheld(/Finish the upgrade/),
    );
    const unmigrated = [...guests, guestOf(101, { rule: { ...rule, isGroup: true } })];
    expect(fixOf(code, { guests: unmigrated })).toMatchObject(withheld(/Finish the upgrade/));
  });

  it('changes a rule only with all its resources', () => {
    expect(fixOf('rule', { guests: pinned }, place).lines).toEqual([
      "a# ha-manager rules set node-affinity 'pin' --resources 'vm:100,ct:101' --strict 0",
    ]);
    expect(fixOf('rule', { guests: pinned, read: ['haRules'] }, place)).toMatchObject(
      withheld(/all the rule’s guests/),
    );
    const affinities = [{ id: 'pin', isApart: true, guests: [100, 101] }];
    const free = pinned.map((guest) => ({ ...guest, rule: undefined }));
    expect(fixOf('rule', { guests: free, affinities }, place).lines).toEqual([
      "a# ha-manager rules set resource-affinity 'pin' --resources 'vm:100,ct:101' --disable 1",
    ]);
  });

  it('adds no node rule that could contradict a resource rule', () => {
    const affinities = [{ id: 'pair', isApart: false, guests: [100, 101] }];
    expect(fixOf('partialReplica', { guests, affinities })).toMatchObject(withheld(/HA rule is in the way/));
  });
});

it.each([
  ['7.3', []],
  ['7.4', ["a# ha-manager crm-command node-maintenance disable 'a'"]],
])('maintenance mode on %s ends with %j', (release, lines) => {
  expect(fixOf('maintenance', { nodes: nodesOf(release, release) }, [{ node: 'a' }]).lines).toEqual(lines);
});

it.each([
  ['7.0', 'pvesr.timer'],
  ['7.1', 'pvescheduler'],
  ['', 'pvescheduler'],
])('replication on "%s" is run by %s', (release, unit) => {
  expect(fixOf('replicaOverdue', { nodes: nodesOf(release, release) }).lines).toEqual([
    `a# systemctl enable --now ${unit}`,
  ]);
});

it('has no commands before Proxmox VE 7', () => {
  expect(fixOf('oneLink', { nodes: nodesOf('5.4', '5.4') })).toMatchObject({
    lines: [],
    fix: expect.stringContaining('before Proxmox VE 7'),
  });
});
