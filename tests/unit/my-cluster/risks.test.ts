import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import { type Guest, type Inventory, inventorySchema } from '#my-cluster/inventory.ts';
import type { DownReason, Failure, Impact, Outcome, Row } from '#my-cluster/report/types.ts';
import { RISK_KINDS, type RiskCode } from '#my-cluster/risks/codes.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { sh } from '#my-cluster/risks/remedies/plan.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { commandBlocks } from '#my-cluster/sentences/report-text.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { CLUSTER_TOPICS } from '#my-cluster/topics.ts';
import { clusterOf, rowsOf } from './support.ts';

const text = myClusterTexts('en');

function guest(id: number, more: Partial<Guest> = {}): Guest {
  const sizes = { memoryMib: 512, diskGib: 8 };
  return {
    id,
    type: 'vm',
    name: `g${id}`,
    node: 'a',
    ...sizes,
    storages: ['zfs'],
    replicas: [],
    isHa: true,
    haState: 'started',
    isConfigRead: true,
    ...more,
  };
}

function cluster(more: Partial<Inventory> = {}, names = ['a', 'b', 'c']): Cluster {
  const inventory: Inventory = {
    name: 'test',
    nodes: names.map((name, at) => ({ name, id: at + 1, votes: 1, addresses: [] })),
    links: 2,
    hasQdevice: false,
    read: [...CLUSTER_TOPICS],
    pools: [],
    storages: [
      { id: 'zfs', kind: 'zfs', type: 'zfspool', pool: 'tank' },
      { id: 'rbd', kind: 'ceph', type: 'rbd', pool: 'vms' },
      { id: 'local', kind: 'local', type: 'dir' },
    ],
    guests: [guest(100)],
    ...more,
  };
  return { inventory, assumptions: defaultAssumptions(inventory) };
}

function row(
  outcome?: Outcome,
  failure: Partial<Failure> = {},
  impact: Partial<Impact> = {},
  ids = [100],
): Row {
  return {
    failure: { id: 'row', kind: 'node', node: 'a', ...failure },
    impact: {
      quorum: 'holds',
      withoutQuorum: [],
      fenced: [],
      wasMaster: false,
      pools: [],
      cutOff: [],
      storages: [],
      ...impact,
    },
    guests: outcome ? ids.map((id) => ({ id, outcome })) : [],
    unseen: [],
  };
}

const down = (reason: DownReason): Outcome => ({ kind: 'down', reason });
const codes = (each: Cluster, rows: Row[] = []) => risksOf(each, rows).map(({ code }) => code);

function first(each: Cluster, rows: Row[] = [], code?: RiskCode) {
  const risk = risksOf(each, rows).find((one) => one.code === (code ?? one.code));
  if (!risk) throw new Error('There is no risk.');
  const words = riskText(text, each, risk);
  return { ...risk, ...words, lines: words.commands.map(({ line }) => line), fixed: withFix(each, risk) };
}

describe('the failure table', () => {
  const reasons: Record<DownReason, RiskCode> = {
    notHa: 'notHa',
    noQuorum: 'outage',
    noNode: 'noNode',
    noDisk: 'noReplica',
    noStorage: 'missingStorage',
    noBridge: 'missingBridge',
    noMemory: 'memory',
    rule: 'rule',
    tie: 'outage',
    locked: 'locked',
    haOff: 'outage',
    haState: 'outage',
    unreachable: 'clientNetwork',
    poolLost: 'outage',
    storage: 'outage',
  };

  it.each(Object.entries(reasons))('gives %s a risk even if the inventory shows no cause', (reason, code) => {
    const guests = [guest(100, reason === 'noDisk' ? {} : { storages: ['rbd'] })];
    expect(risksOf(cluster({ guests }), [row(down(reason as DownReason))])).toMatchObject([
      { code, rows: ['row'] },
    ]);
  });

  it('raises only the known risks for unknown outcomes', () => {
    const doubts = ['quorum', 'ha', 'storage', 'replication', 'group', 'target'] as const;
    const rows = doubts.map((doubt) =>
      row({ kind: 'unknown', doubt }, {}, { quorum: 'unknown', fenced: ['a'] }),
    );
    expect(codes(cluster({ read: [] }), rows)).toEqual([]);
    expect(codes(cluster({ read: ['replication'] }), rows)).toEqual(['noReplica']);
  });

  it('names a target without a replica, even if the rules were not read', () => {
    const guests = [guest(100, { replicas: [{ node: 'b', schedule: '*/5', job: '100-3', state: 'ok' }] })];
    const rows = [row({ kind: 'back', node: 'b', downtimeS: 200, badTargets: ['c'] })];
    expect(first(cluster({ guests }), rows).lines).toEqual([
      "ha-manager rules add node-affinity 'failover-100' --resources 'vm:100' --nodes 'a,b' --strict 1",
    ]);
    expect(codes(cluster({ guests, read: ['replication'] }), rows)).toEqual(['partialReplica']);
  });

  it('names the port that carries both links, and words an assumed row as a possibility', () => {
    const cable = { kind: 'cable', port: 'eno1', links: [0, 1] } as const;
    const read = first(cluster(), [row(undefined, cable, { fenced: ['a'] })]);
    expect(read).toMatchObject({
      code: 'sharedPort',
      severity: 'warning',
      why: expect.stringContaining('eno1 on a'),
    });
    const assumed = first(cluster(), [row(undefined, { ...cable, isAssumed: true }, { quorum: 'lost' })]);
    expect(assumed).toMatchObject({ severity: 'warning', title: expect.stringMatching(/assumed/) });
  });

  it.each([
    ['pci', 'pciDevice', 'warning'],
    ['usb', 'usbDevice', 'warning'],
    ['path', 'hostPath', 'warning'],
    ['mapping', 'hostDevice', 'note'],
  ] as const)('explains a local resource of the kind %s', (kind, code, severity) => {
    const tie = { kind, key: 'key0', value: 'x' };
    const rows = [row({ kind: 'unknown', doubt: 'tie', tie })];
    expect(first(cluster({ guests: [guest(100, { ties: [tie], storages: ['rbd'] })] }), rows)).toMatchObject({
      code,
      severity,
      lines: [],
      fixed: undefined,
    });
  });

  it('puts disarmed HA first, then the loss of a pool, then the only copy of a guest', () => {
    const pools: Inventory['pools'] = [
      { name: 'tank', node: 'a', vdevs: [{ class: 'data', type: 'disk', disks: [{ name: 'sda' }] }] },
    ];
    const each = cluster({ haFault: 'disarmed', pools, guests: [guest(100, { backups: [] })] });
    const risks = risksOf(each, [
      row({ kind: 'down', reason: 'noDisk', isOnlyCopy: true }),
      row(
        down('poolLost'),
        { kind: 'disk', disks: ['sda'] },
        { pools: [{ name: 'tank', state: 'SUSPENDED' }] },
      ),
    ]);
    expect(risks.map(({ code, severity }) => `${code} ${severity}`)).toEqual([
      'haDisarmed critical',
      'noRedundancy critical',
      'noBackup critical',
      'noReplica warning',
    ]);
  });

  it('distinguishes the weighted vote of a node from a missing QDevice', () => {
    const { nodes } = cluster().inventory;
    const heavy = cluster({
      nodes: nodes.map((node) => ({ ...node, votes: node.name === 'a' ? 3 : 1 })),
      guests: [],
    });
    expect(first(heavy, rowsOf(heavy))).toMatchObject({ code: 'decisiveVotes', rows: ['node:a'] });
  });
});

describe('a guest with several obstacles', () => {
  const ties = [{ kind: 'pci', key: 'hostpci0', value: '01:00' } as const];
  const rule = { id: 'pin', isStrict: true, nodes: [{ name: 'a', priority: 0 }] };
  const found = (more: Partial<Guest>, facts: Partial<Inventory> = {}) => {
    const each = cluster({ guests: [guest(100, more)], ...facts });
    return codes(each, rowsOf(each)).filter((code) => code !== 'clientNetwork');
  };

  it.each([
    [{ ties, lock: 'create' }, ['noReplica', 'pciDevice', 'locked']],
    [{ ties, lock: 'suspended' }, ['noReplica', 'pciDevice']],
    [{ isHa: undefined, haState: undefined, storages: ['local'] }, ['localStorage', 'notHa']],
    [{ rule, storages: ['local'] }, ['localStorage', 'rule']],
  ] as [Partial<Guest>, RiskCode[]][])('has a risk for each: %j', (more, expected) => {
    expect(found(more)).toEqual(expect.arrayContaining(expected));
  });

  it('has no risk for topics that were not read', () => {
    expect(found({ ties }, { read: ['haStatus', 'haResources'] })).not.toContain('noReplica');
  });

  it('keeps the rule that holds it, or another guest, on the node with its device', () => {
    const guests = [guest(100, { rule }), guest(101, { rule, ties })];
    const { lines, fixed } = first(cluster({ guests }), [row(down('rule'))], 'rule');
    expect([lines, fixed]).toEqual([[], undefined]);
  });
});

describe('the grouping of commands into copyable blocks', () => {
  const blocks = (...args: Parameters<typeof first>) =>
    commandBlocks(first(...args)).map(({ lines }) => lines);
  const pair = (more: Partial<Guest>) => cluster({ guests: [guest(100, more)] }, ['a', 'b']);

  it('shows the running tasks before it unlocks', () => {
    expect(blocks(pair({ lock: 'create' }), [row(down('locked'))], 'locked')).toEqual([
      ['pvenode task list --source active'],
      ['pvenode task list --source active'],
      ['qm unlock 100'],
    ]);
  });

  it('never takes a faulted disk back into service', () => {
    const disks = [{ name: 'sda' }, { name: 'sdb', isFailed: true }];
    const pools: Inventory['pools'] = [
      {
        name: 'tank',
        node: 'a',
        state: 'DEGRADED',
        hasErrors: true,
        vdevs: [{ class: 'data', type: 'mirror', disks }],
      },
    ];
    expect(blocks(cluster({ pools }), [], 'diskErrors')).toEqual([["zpool status -v 'tank'"]]);
  });

  it('activates corosync.conf in a separate block, and never with a placeholder in it', () => {
    const rows = [row(undefined, { kind: 'switch', links: [0] }, { quorum: 'lost' })];
    const [edit = [], activate = []] = blocks(cluster({ links: 1 }, ['a']), rows, 'oneLink')
      .map((lines) => lines.filter((line) => line.includes('corosync.conf')))
      .filter((lines) => lines.length > 0);
    const folder = mkdtempSync(join(tmpdir(), 'corosync-'));
    const original = 'node {\n    name: a\n}\ntotem {\n  config_version: 9\n}\n';
    const play = (lines: string[]) => {
      writeFileSync(join(folder, 'corosync.conf'), original);
      const script = ['corosync() { :; }', ...lines].join('\n').replace(/\/(?:etc\/pve|root)\//g, '');
      spawnSync('bash', ['-c', script], { cwd: folder });
      return readFileSync(join(folder, 'corosync.conf'), 'utf8');
    };
    const filled = edit.map((line) => line.replace('<NEW-ADDRESS-OF-a>', '192.0.2.1'));
    const results = [play(filled), play([...edit, ...activate]), play([...filled, ...activate])];
    rmSync(folder, { recursive: true });
    expect(results).toEqual([
      original,
      original,
      expect.stringMatching(/ring1_addr: 192.0.2.1\n.*linknumber: 1.*config_version: 10/s),
    ]);
  });
});

describe('a fix that needs a copy of data that is not known to fit', () => {
  const one = (more: Partial<Guest>) => ({ guests: [guest(100, more)] });
  const ceph = (size: number) => ({
    ceph: { messages: [], monitors: [], osds: [], pools: [{ name: 'vms', size, minSize: 1 }] },
  });
  const pin = { id: 'pin', isStrict: true, nodes: [{ name: 'a', priority: 0 }] };

  it.each<[RiskCode, Partial<Inventory>, DownReason?]>([
    ['noReplica', {}, 'noDisk'],
    ['localStorage', one({ storages: ['local'] }), 'noDisk'],
    ['localStorage', one({ storages: ['local'], type: 'ct' }), 'noDisk'],
    ['notHa', one({ isHa: undefined, haState: undefined }), 'notHa'],
    ['rule', one({ rule: pin }), 'rule'],
    ['noBackup', one({ backups: [] })],
    ['localBackup', one({ backups: ['local'] })],
    ['cephSize', ceph(1)],
    ['cephSize', ceph(2)],
  ])('has a caveat and a click path, but no command and no trial: %s', (code, facts, reason) => {
    const { lines, fixed, fix } = first(cluster(facts), reason ? [row(down(reason))] : [], code);
    expect([lines, fixed]).toEqual([[], undefined]);
    expect(fix).toMatch(/\broom\b.* → /);
  });
});

describe('the present state', () => {
  it.each([
    [{ haState: 'freeze' }, 'haFrozen'],
    [{ haState: 'queued' }, 'haQueued'],
  ] as [Partial<Guest>, RiskCode][])('raises %j although its topic is incomplete', (more, code) => {
    const each = cluster({ read: [], guests: [guest(100, more)] });
    const { code: found, why, fixed = each } = first(each);
    expect([found, why.includes('g100'), codes(fixed)]).toEqual([code, true, []]);
  });

  it('raises a local backup although its topic is incomplete', () => {
    expect(codes(cluster({ read: [], guests: [guest(100, { backups: ['local'] })] }))).toEqual([
      'localBackup',
    ]);
  });

  it('gives the age of a replica', () => {
    const replicas = [{ node: 'b', schedule: '*/5', state: 'overdue', ageS: 9 * 86_400 } as const];
    expect(first(cluster({ guests: [guest(100, { replicas })] })).why).toContain('9 days');
  });

  it('blames a stopped monitor for the health warning and for the row that stops Ceph', () => {
    const monitors = [{ node: 'a' }, { node: 'b' }, { node: 'c', isDown: true }];
    const each = cluster({
      ceph: { health: 'WARN', messages: ['1/3 mons down'], monitors, osds: [], pools: [] },
    });
    const rows = [row(undefined, {}, { storages: [{ id: 'rbd', nodes: ['b'], state: 'stalled' }] })];
    const { commands, fixed = each } = first(each, rows);
    expect(risksOf(each, rows)).toMatchObject([{ code: 'monitorDown', rows: ['row'] }]);
    expect([commands, codes(fixed)]).toEqual([
      [
        { node: 'c', line: "systemctl reset-failed 'ceph-mon@c'" },
        { node: 'c', line: "systemctl restart 'ceph-mon@c'" },
      ],
      [],
    ]);
  });
});

describe('commands', () => {
  it('quote any name so that bash reads it back', () => {
    const name = `a b'; $(false) "\`x\`" \\`;
    expect(execFileSync('bash', ['-c', sh`printf %s ${name}`], { encoding: 'utf8' })).toBe(name);
  });

  it('use a placeholder for a sanitised name, which an anonymised link omits', () => {
    const each = clusterOf(
      '  pool: my:pool\n state: ONLINE\nconfig:\nmy:pool ONLINE 0 0 0\n  mirror-0 ONLINE 0 0 0\n    sda ONLINE 3 0 0\n    sdb ONLINE 0 0 0\n',
    );
    const { lines, fix } = first(each);
    expect(lines[0]).toBe("zpool status -v '<REAL-NAME-OF-my-pool>'");
    expect(fix).toContain('angle brackets');
    expect(JSON.stringify(anonymise(each.inventory))).not.toContain('my-pool');
  });

  it('do not add a guest to HA that cannot start elsewhere', () => {
    const plain = { isHa: undefined, haState: undefined };
    const guests = [
      guest(100, { ...plain, storages: ['local'] }),
      guest(101, { ...plain, storages: ['rbd'] }),
    ];
    const { lines, fix } = first(cluster({ guests }), [row(down('notHa'), {}, {}, [100, 101])], 'notHa');
    expect([lines, fix.includes('g100')]).toEqual([['ha-manager add vm:101 --state started'], true]);
  });

  it('stay few for 1,000 guests, and name every one', () => {
    const names = Array.from({ length: 8 }, (_, at) => `n${at}`);
    const guests = Array.from({ length: 1000 }, (_, at) =>
      guest(100 + at, { node: `n${at % 8}`, storages: ['rbd'], isHa: undefined, haState: undefined }),
    );
    const ids = guests.map(({ id }) => id);
    const { findings, why, lines, fixed } = first(
      cluster({ guests }, names),
      [row(down('notHa'), {}, {}, ids)],
      'notHa',
    );
    expect([findings.length, lines.length, why.includes('988 more')]).toEqual([1000, 1, true]);
    expect(inventorySchema.safeParse(fixed?.inventory).error).toBeUndefined();
    const stub = 'ha-manager() { echo "$2"; }';
    const added = execFileSync('bash', ['-c', [stub, ...lines].join('\n')], { encoding: 'utf8' });
    expect(added.trim().split('\n')).toEqual(ids.map((id) => `vm:${id}`));
  });
});

it.each(['de', 'en'] as const)('every risk has its texts and its page in %s', (lang) => {
  for (const code of Object.keys(RISK_KINDS) as RiskCode[]) {
    const findings = [{ code, guest: 100, node: 'b', name: 'x' }];
    const risk = { id: code, code, severity: 'warning', rows: [], findings, isAssumed: false } as const;
    const { title, why, fix, page } = riskText(myClusterTexts(lang), cluster(), risk);
    expect(`${title} ${why} ${fix}`, code).not.toMatch(/[{}]/);
    const [slug, anchor = ''] = page.split('#');
    expect(readFileSync(`content/docs/${lang === 'en' ? 'en/' : ''}${slug}.mdx`, 'utf8'), page).toContain(
      anchor,
    );
  }
});
