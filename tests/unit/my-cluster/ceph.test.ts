import { describe, expect, it } from 'vitest';
import { cephOutputs, cephPaste, choose, take, withPrompt } from './ceph-outputs.ts';
import { importOrThrow } from './support.ts';

function cephOf(...parts: string[]) {
  const { ceph, read = [] } = importOrThrow(parts.join('')).inventory;
  return { ...JSON.parse(JSON.stringify(ceph)), isRead: read.includes('ceph') };
}

const { cluster, status, tree, pools } = cephOutputs();
const HEALTHY = {
  health: 'OK',
  messages: [],
  monitors: [{ node: 'a' }, { node: 'b' }, { node: 'c' }],
  monitorCount: 3,
  osdHostsMax: 3,
  osds: ['a', 'b', 'c'].map((node, id) => ({ id, node, class: 'ssd', sizeGib: 1024 })),
  pools: [{ name: 'vms', size: 3, minSize: 2, domain: 'host' }],
  isRead: true,
};

const poolTable = (rule: string) =>
  withPrompt(
    'pveceph pool ls',
    [
      '┌──────┬──────┬──────────┬────────┬─────────────┬─────────────────┬────────┐',
      '│ Name │ Size │ Min Size │ PG Num │ min. PG Num │ Crush Rule Name │ %-Used │',
      '╞══════╪══════╪══════════╪════════╪═════════════╪═════════════════╪════════╡',
      `│ vms  │    3 │        2 │     32 │             │ ${rule} │   0.01 │`,
      '└──────┴──────┴──────────┴────────┴─────────────┴─────────────────┴────────┘',
    ].join('\n'),
  );

describe('Ceph’s output', () => {
  it('is read with and without prompts and indentation', () => {
    expect(cephOf(cephPaste())).toEqual(HEALTHY);
    const bare = (status + tree + pools).replace(/^root@.*/gm, '').replace(/^[ \t]+/gm, '');
    expect(cephOf(cluster, 'root@a:~#\n', bare)).toEqual(HEALTHY);
  });

  it('is read from the commands of pvereport', () => {
    const sizes = '1.8 TiB   60 GiB   59 GiB  2 KiB  1 GiB  1.7 TiB  3.30  1.00';
    const usage = [
      'ID  CLASS  WEIGHT   REWEIGHT  SIZE  RAW USE  DATA  OMAP  META  AVAIL  %USE  VAR  PGS  STATUS  TYPE NAME',
      `-1         5.40000         -  ${sizes}    -          root default`,
      ...['a', 'b', 'c'].flatMap((node, id) => [
        `-${3 + 2 * id}         1.80000         -  ${sizes}    -              host ${node}`,
        ` ${id}    ssd  1.00000   1.00000  ${sizes}   32      up          osd.${id}`,
      ]),
      `                       TOTAL  ${sizes}`,
      'MIN/MAX VAR: 1.00/1.00  STDDEV: 0',
    ];
    const text = [
      status.replace('ceph -s', 'pveceph status'),
      withPrompt('ceph osd status', 'ID  HOST   USED  AVAIL  WR OPS  STATE\n 0  a  60G  1740G  0  exists,up'),
      withPrompt('ceph df', '--- POOLS ---\nPOOL  ID  PGS  STORED\nvms    2   32  59 GiB'),
      withPrompt('ceph osd df tree', usage.join('\n')),
      poolTable('replicated_rule'),
      withPrompt('ceph health detail', 'HEALTH_OK'),
    ];
    expect(cephOf(cluster, text.join('').replaceAll('root@a:~# ', '# '))).toEqual(HEALTHY);
  });

  it('is read as JSON', () => {
    const osd = (id: number) => ({
      id: String(id),
      type: 'osd',
      status: 'up',
      in: 1,
      device_class: 'ssd',
      crush_weight: 1,
    });
    const hosts = ['a', 'b', 'c'].map((name, id) => ({ children: [osd(id)], name, type: 'host' }));
    const outputs = {
      'ceph status -f json': {
        fsid: '5f0c1d3e',
        health: { status: 'HEALTH_OK', checks: {}, mutes: [] },
        quorum_names: ['a', 'b', 'c'],
        monmap: { num_mons: 3 },
        osdmap: { num_osds: 3, num_up_osds: 3, num_in_osds: 3 },
        pgmap: {
          pgs_by_state: [{ state_name: 'active+clean', count: 32 }],
          num_pools: 1,
          pad: 'x'.repeat(900),
        },
      },
      'pvesh get /nodes/a/ceph/osd --output-format json': {
        flags: 'sortbitwise,recovery_deletes',
        root: { children: [{ children: hosts, name: 'default', type: 'root' }], leaf: 0 },
      },
      'pvesh get /nodes/a/ceph/pool --output-format json': [
        { bytes_used: 1, crush_rule: 0, min_size: 2, pool_name: 'vms', size: 3, type: 'replicated' },
      ],
    };
    for (const indent of [0, 2]) {
      const text = Object.entries(outputs).map(([command, json]) =>
        withPrompt(command, JSON.stringify(json, undefined, indent)),
      );
      expect(cephOf(cluster, ...text)).toEqual(HEALTHY);
    }
  });

  it.each([
    ['the status', tree + pools],
    ['the OSDs', status + pools],
    ['the pools', status + tree],
    ['the last OSD', status + tree.replace(/.*osd\.2.*\n/, '') + pools],
    ['the second pool', status.replace('1 pools', '2 pools') + tree + pools],
    ['the pool’s own rule', status + tree + poolTable('replicated_ssd')],
    ['a known host', status + tree.replace('host c', 'host c-ssd') + pools],
    ['a readable OSD row', status + tree.replace(/osd\.2 +up/, 'osd.2 odd') + pools],
    ['the end of the rules', cephPaste({ steps: [take(), choose('host')] }).slice(cluster.length, -30)],
  ])('does not count as read without %s', (_, text) => {
    expect(cephOf(cluster, text).isRead).toBe(false);
  });

  it('keeps what the status and the health details say about a down OSD', () => {
    const broken = cephOutputs({
      osds: [['up'], ['up'], ['down']],
      messages: ['1 osds down'],
      groups: 'active+undersized+degraded',
    });
    const detail =
      'HEALTH_WARN 1 osds down\n[WRN] OSD_DOWN: 1 osds down\n    osd.2 (root=default,host=c) is down';
    expect(cephOf(cluster, broken.status, withPrompt('ceph health detail', detail))).toMatchObject({
      health: 'WARN',
      messages: ['1 osds down'],
      osds: [{ id: 0 }, { id: 1 }, { id: 2, node: 'c', isDown: true }],
      isDegraded: true,
      isRead: false,
    });
    expect(cephOf(cluster, broken.status).osds).toEqual([{ id: 0 }, { id: 1 }, { id: 2, isDown: true }]);
  });

  it('includes flags, inactive placement groups and unknown health checks', () => {
    const messages = ['noout,norecover flag(s) set', '1 nearfull osd(s)', '2 daemons have recently crashed'];
    expect(cephOf(cephPaste({ messages, groups: 'undersized+peered' }))).toMatchObject({
      health: 'WARN',
      messages,
      flags: ['noout', 'norecover'],
      isInactive: true,
    });
  });

  it('names the monitors that are down, through ceph.conf if need be', () => {
    const down = [{ node: 'a' }, { node: 'b' }, { node: 'c', isDown: true }];
    expect(cephOf(cephPaste({ monitors: ['a', 'b', '-c'] })).monitors).toEqual(down);
    const numbered = cephPaste({ monitors: ['0', '1', '2'] }).replace('0,1,2', '0,1');
    expect(cephOf(numbered)).toMatchObject({ monitors: [], lacksMonitor: true, isRead: false });
    const sections = ['a', 'b', 'c'].map((host, id) => `[mon.${id}]\n\thost = ${host}`).join('\n');
    expect(cephOf(numbered, withPrompt('cat /etc/ceph/ceph.conf', sections)).monitors).toEqual(down);
  });

  it.each([
    [[take('default~ssd'), choose('host')], { domain: 'host', class: 'ssd' }],
    [[take(), choose('host', 0, 'choose_firstn'), choose('osd', 1, 'choose_firstn')], { domain: 'host' }],
    [[take(), choose('osd', 0, 'choose_firstn')], { domain: 'osd' }],
    [[take(), choose('host', 2, 'choose_firstn'), choose('osd', 2, 'choose_firstn')], { domain: 'osd' }],
    [[take(), choose('rack')], { domain: 'other' }],
    [[take('default~ssd'), choose('host', 1), take('default~hdd'), choose('host', -1)], { domain: 'other' }],
  ])('reads the failure domain of rule %#', (steps, placement) => {
    expect(cephOf(cephPaste({ steps }))).toEqual({
      ...HEALTHY,
      pools: [{ name: 'vms', size: 3, minSize: 2, ...placement }],
    });
  });

  it('marks Ceph on two nodes as internal only if the OSD tree is present', () => {
    const pair = cephOutputs({ osds: [['up'], ['up']], monitors: ['a', 'b'], size: 2 });
    expect(importOrThrow(pair.cluster + pair.tree).inventory.storages).toMatchObject([{ kind: 'ceph' }]);
    expect(importOrThrow(pair.cluster).inventory.storages).toMatchObject([{ kind: 'external' }]);
  });
});
