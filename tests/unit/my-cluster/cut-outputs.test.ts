/** A shortened text supports only what it contains. */
import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { remedyOf } from '#my-cluster/risks/remedies/remedies.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { riskText } from '#my-cluster/sentences/risk-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { cephOutputs, withPrompt } from './ceph-outputs.ts';
import { reportOf, soundText } from './fields/sound-clusters.ts';
import { clusterOf, facts } from './support.ts';

function status(state: string, scan: string, rows: string): string[] {
  const table = [`lake ${state}`, ...rows.split('|').map((row) => `  ${row}`)];
  return [
    'root@elm:~# zpool status lake',
    '  pool: lake',
    ` state: ${state}`,
    `  scan: ${scan}`,
    'config:',
    '',
    '\tNAME STATE READ WRITE CKSUM',
    ...table.map((row) => `\t${row.replace(/ [A-Z]{6,}/, '$& 0 0 0')}`),
    '',
    'errors: No known data errors',
  ];
}

const POOLS = {
  'a RAIDZ during a resilver': status(
    'DEGRADED',
    'resilver in progress since Tue Nov 17 09:20:00 2026',
    'raidz2-0 DEGRADED|  sda ONLINE|  sdb ONLINE|  replacing-2 DEGRADED|    sdc OFFLINE|    sdx ONLINE (resilvering)|  sdd ONLINE|  sde ONLINE',
  ),
  'mirrors of labelled disks': status(
    'ONLINE',
    'none requested',
    'mirror-0 ONLINE|  bay1 ONLINE|  bay2 ONLINE|mirror-1 ONLINE|  bay3 ONLINE|  bay4 ONLINE',
  ),
  'a three-way mirror with a failed disk': status(
    'DEGRADED',
    'none requested',
    'mirror-0 DEGRADED|  vda ONLINE|  vdb FAULTED|  vdc ONLINE',
  ),
};

function adviceOn(text: string) {
  if (!importCluster(text).ok) return { codes: [], commands: '', states: [] };
  const [cluster, { risks, rows }] = [clusterOf(text), reportOf(text)];
  return {
    codes: risks.map(({ code }) => code),
    commands: risks.flatMap((risk) => remedyOf(cluster, risk).commands.map(({ line }) => line)).join('\n'),
    states: rows.flatMap(({ impact }) => impact.pools.map(({ state }) => state)),
  };
}

describe.each(Object.entries(POOLS))('the status of %s', (_, lines) => {
  const cuts = (mark: string[]) =>
    lines.flatMap((_line, from) =>
      lines.slice(from).map((_rest, at) => lines.toSpliced(from, at + 1, ...mark).join('\n')),
    );

  it.each([[[]], [['\t...']]])('never lacks redundancy, whichever lines give way to %j', (mark) => {
    for (const text of cuts(mark)) {
      const { codes, commands } = adviceOn(text);
      expect(`${codes} ${commands}`, text).not.toMatch(/noRedundancy|loneDisk|zpool (?:attach|add)/);
      expect(commands, text).not.toMatch(/zpool replace 'lake' 'sd[cx]'/);
    }
  });

  it('survives the next failure, or cannot tell, if its top or its end is cut off', () => {
    for (const at of lines.keys())
      for (const text of [lines.slice(at), lines.slice(0, at)].map((part) => part.join('\n')))
        expect(adviceOn(text).states, text).not.toContain('SUSPENDED');
  });
});

describe('a table without the pool’s own row', () => {
  it('shows the resilver, but no layout', () => {
    const text = POOLS['a RAIDZ during a resilver'].toSpliced(6, 5).join('\n');
    expect(facts(text).pools).toEqual([{ name: 'lake', state: 'DEGRADED' }]);
    expect(risksOf(clusterOf(text))).toMatchObject([{ code: 'resilvering', severity: 'warning' }]);
  });

  it('names a failed disk, and asks for the whole status', () => {
    const cluster = clusterOf(POOLS['a three-way mirror with a failed disk'].toSpliced(6, 4).join('\n'));
    const [risk] = risksOf(cluster).map((one) => riskText(myClusterTexts('en'), cluster, one));
    expect(risk?.why).toContain('vdb');
    expect(risk?.commands.map(({ line }) => line)).toEqual(["zpool status -v 'lake'"]);
  });

  it('leaves the layout of an earlier output alone', () => {
    const lines = POOLS['mirrors of labelled disks'];
    const excerpt = lines.toSpliced(6, 6).join('\n').replace('bay3 ONLINE', 'bay3 FAULTED');
    const text = `${lines.join('\n')}\n${excerpt}`;
    expect(facts(text).pools[0].vdevs).toHaveLength(2);
    expect(adviceOn(text).commands).toContain("zpool replace 'lake' 'bay3'");
  });
});

it('still finds a single disk in a whole status', () => {
  expect(adviceOn(status('ONLINE', 'none requested', 'sda ONLINE').join('\n')).codes).toContain(
    'noRedundancy',
  );
});

it.each([
  ['ring1_addr', 'indexOf'],
  ['bridge-ports', 'lastIndexOf'],
  ['iface vmbr0', 'lastIndexOf'],
] as const)('finds no risk in a sound cluster whose output ends before %s', (line, find) => {
  const text = soundText('pair');
  expect(reportOf(text.slice(0, text[find](line))).verdict).toBe('incomplete');
});

describe('Ceph’s checks for old keys', () => {
  const KEYS = [
    '3 auth client entities with insecure key types',
    '7 auth service entities with insecure key types',
    'Monitors are configured to issue insecure service tickets',
  ];
  const statusWith = (...messages: string[]) =>
    cephOutputs({ messages }).status.replace('HEALTH_WARN', 'HEALTH_ERR');
  const found = (text: string) =>
    risksOf(clusterOf(text)).flatMap(({ code, severity }) =>
      code.startsWith('ceph') ? `${severity} ${code}` : [],
    );
  const detail = `HEALTH_ERR ${KEYS.join('; ')}\n[ERR] AUTH_INSECURE_SERVICE_KEY_TYPE: ${KEYS[1]}\n    entity osd.0 using insecure key type: aes`;

  it.each([
    ['ceph -s', statusWith(...KEYS), []],
    ['ceph health detail', withPrompt('ceph health detail', detail), []],
    ['a status with a muted one', statusWith(...KEYS, '(muted: AUTH_INSECURE_KEYS_ALLOWED)'), []],
    [
      'a status with missing copies',
      statusWith(...KEYS, 'Degraded data redundancy: 9 pgs degraded'),
      ['warning cephHealth'],
    ],
    ['a status with a full OSD', statusWith(...KEYS, '1 full osd(s)'), ['critical cephHealth']],
    ['a status whose error they do not explain', statusWith(KEYS[0]), ['critical cephHealth']],
  ])('are a warning of their own in %s', (_, text, others) => {
    expect(found(text)).toEqual([...others, 'warning cephKeys']);
    const cluster = clusterOf(text);
    const shared = risksOf({ ...cluster, inventory: anonymise(cluster.inventory) });
    expect(shared.map(({ code, severity }) => `${severity} ${code}`)).toEqual(
      expect.arrayContaining(found(text)),
    );
  });

  it('change no row, unless further checks may be cut off', () => {
    const { cluster, status: healthy, tree, pools } = cephOutputs();
    const statesWith = (text: string) =>
      reportOf(cluster + tree + pools + text).rows.flatMap(({ impact }) =>
        impact.storages.map(({ state }) => state),
      );
    expect(statesWith(statusWith(...KEYS))).toEqual(statesWith(healthy));
    expect(statesWith(healthy)).not.toContain('unknown');
    expect(statesWith(statusWith(...KEYS).split('services:')[0] ?? '')).toContain('unknown');
  });

  it.each([
    ['2 pgs not deep-scrubbed in time', false],
    ['1 osds down', true],
  ])('say of "%s" that another failure may be too much: %s', (message, isAtRisk) => {
    const cluster = clusterOf(statusWith(...KEYS, message));
    const risk = risksOf(cluster).find(({ code }) => code === 'cephHealth');
    const why = risk && riskText(myClusterTexts('en'), cluster, risk).why;
    expect(why).toContain(message);
    expect(why?.includes('may not survive')).toBe(isAtRisk);
  });
});

it('warns of a node without a replica, and makes the rule depend on those that were not pasted', () => {
  const { cluster: nodes } = cephOutputs();
  const text = [
    nodes.split('root@a')[0],
    withPrompt('cat /etc/pve/storage.cfg', 'zfspool: vms\n\tpool lake\n\tcontent images'),
    withPrompt('cat /etc/pve/ha/resources.cfg', 'vm: 100\n\tstate started'),
    withPrompt('cat /etc/pve/replication.cfg', 'local: 100-0\n\ttarget b\n\tsource a'),
    withPrompt('cat /etc/pve/nodes/a/qemu-server/100.conf', 'memory: 512\nscsi0: vms:vm-100-disk-0,size=8G'),
  ].join('');
  const risk = reportOf(text).risks.find(({ code }) => code === 'partialReplica');
  expect(risk).toMatchObject({ severity: 'warning', findings: [{ guest: 100, node: 'c' }] });
  expect(risk && remedyOf(clusterOf(text), risk).commands[0]?.conditions).toContain('inNoRule');
});
