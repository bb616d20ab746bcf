/** The form of each guide must accept the names with which the guide is played. */
import { globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { placeholdersIn } from '#course/how-to/fill-command.ts';
import { CT_EXAMPLES } from '#course/how-to/names.ts';
import { readName, readNames, withPrefixLength } from '#course/how-to/read-names.ts';
import { valuesOf } from '#course/how-to/template.ts';
import { GUIDES_FOLDER, loadGuide, readOutcomes, templatesOf } from '#site/how-to/files.ts';

const GUIDES = globSync('*/exercise.yaml', { cwd: GUIDES_FOLDER }).map(dirname);

it.each(GUIDES)('the form of %s accepts the names of its runs', (id) => {
  const page = loadGuide(id);
  const rules = Object.entries(page.guide.names);
  const outcomes = readOutcomes(id);
  const readings = readNames(
    page.guide.names,
    Object.fromEntries(rules.map(([name, { example }]) => [name, String(example)])),
  );
  for (const [name, { kind, format, example, differsFrom = [] }] of rules) {
    expect(readings.get(name), name).toEqual({ value: String(example) });
    expect([...readings.keys()]).toEqual(expect.arrayContaining(differsFrom));
    // The two disk guides send a reader with the other kind of disk to each other, before the field is needed.
    const runs = (page.variants ?? []).filter(
      (variant) => kind !== 'vdev' || !outcomes[variant.id]?.stoppedBy,
    );
    for (const variant of runs) {
      const value = String(valuesOf(page, variant.values)[name]);
      expect(readName(format ?? kind, value), `${variant.id}: ${name}`).toEqual({ value });
    }
  }
});

it.each(GUIDES.flatMap((id) => ['vm', 'ct'].map((type) => [id, type])))(
  'each field of %s accepts the example that it shows for a %s',
  (id, type) => {
    const { names } = loadGuide(id).guide;
    const examples = Object.entries(names)
      // A container has no CD drive.
      .filter(([, { format }]) => type === 'vm' || format !== 'cd-drive')
      .map(([name, { example, format }]) => [
        name,
        (type === 'ct' && CT_EXAMPLES[format]) || String(example),
      ]);
    const readings = readNames(names, { ...Object.fromEntries(examples), type });
    for (const [name, value] of examples) expect(readings.get(name), name).toEqual({ value });
  },
);

it.each([
  ['127.0.0.1', 'noHost'],
  ['127.255.0.9', 'noHost'],
  ['0.0.0.0', 'noHost'],
  ['224.0.0.1', 'noHost'],
  ['255.255.255.255', 'noHost'],
  ['::1', 'noHost'],
  ['0::0', 'noHost'],
  ['::ffff:7f00:1', 'noHost'],
  ['FF02::1', 'noHost'],
  ['169.254.10.1', 'linkLocal'],
  ['fe80::1', 'linkLocal'],
  ['febf::1', 'linkLocal'],
  ...['1.0.0.1', '126.0.0.1', '128.0.0.1', '169.255.0.1', '223.0.0.1', 'fd00::1'].map((one) => [
    one,
    undefined,
  ]),
])('the address %s of a machine has the problem %s', (address, problem) => {
  for (const kind of ['address', 'host']) expect(readName(kind, address).problem, kind).toBe(problem);
});

it.each([
  ['replace-boot-disk', 'healthy', 'new'],
  ['replace-boot-disk', 'new', 'old'],
  ['remove-dead-node', 'node', 'dead'],
  ['repair-replication', 'node', 'replica'],
  ['after-failover', 'failed', 'replica'],
])('the form of %s refuses one value for %s and %s', (id, a, b) => {
  const readings = readNames(loadGuide(id).guide.names, { [a]: 'same-name', [b]: 'same-name' });
  expect(readings.get(a)).toEqual({ problem: 'same', other: b });
});

it.each([
  ...['ata-SSD_7-part3', '/dev/disk/by-id/nvme-eui.01-part12', 'sdb3', '/dev/nvme1n1p3'].map((old) => [
    old,
    'boot',
  ]),
  ...['ata-SSD_7', 'ata-SSD_7-part1', 'wwn-0x5003', 'sdb', 'sdb1', 'nvme1n1', 'nvme0n2', 'nvme1n1p1'].map(
    (old) => [old, 'data'],
  ),
  ['1234567890123456789', 'boot data'],
])('the old disk %s is accepted only by the guide for a %s disk', (old, kinds) => {
  const accepts = (kind: string) =>
    readNames(loadGuide(`replace-${kind}-disk`).guide.names, { old }).get('old').value;
  expect(['boot', 'data'].filter(accepts).join(' ')).toBe(kinds);
});

describe('the plan of the build guide', () => {
  const read = (typed: Record<string, string>) => readNames(loadGuide('build-cluster').guide.names, typed);

  it.each([
    [{ first0: '172.16.2.1', second0: '172.16.1.2' }, 'otherSubnet'],
    [{ first1: '10.0.1.1', second1: 'fd00::2' }, 'otherSubnet'],
    [{ firstCopy: 'fd00:0:0:1::1', secondCopy: 'fd00:0:0:2::1' }, 'otherSubnet'],
    [{ first0: '10.0.1.1', first1: '10.0.1.2' }, 'sameSubnet'],
    [{ second1: '192.168.1.9', firstLan: '192.168.1.5' }, 'sameSubnet'],
    [{ first0: '10.0.1.1', witnessLan: '10.0.1.20' }, 'sameSubnet'],
    [{ first0: '10.0.1.1', second0: '10.0.1.1' }, 'same'],
    [{ firstLan: '192.168.1.5', secondLan: '192.168.1.5' }, 'same'],
    [{ first0: '10.0.1.0' }, 'noHost'],
    [{ first0: '10.0.1.255' }, 'noHost'],
    [{ first0: '127.0.0.1' }, 'noHost'],
    [{ first0: 'fd00:10::' }, 'noHost'],
    [{ first0: 'fd00:10::1', second0: 'FD00:10::1' }, 'same'],
    [{ firstLan: '2001:db8::1', secondLan: '2001:0db8:0:0:0:0:0:1' }, 'same'],
    [{ firstLan: '2001:db8::1', gateway: '2001:DB8:0::1' }, 'same'],
    [{ secondLan: '192.168.1.5', gateway: '192.168.1.5' }, 'same'],
    [{ gateway: '127.0.0.1', dns: '0.0.0.0', nas: '::1', copyNetwork: '224.0.0.0/24' }, 'noHost'],
    [{ gateway: 'router' }, 'gateway'],
    [{ domain: '192.0.2.9' }, 'domain'],
    [{ domain: 'fd00::9' }, 'domain'],
    ...['mirror1', 'raidzpool', 'draid', 'spare-disks', 'log', '1tank'].map((pool) => [{ pool }, 'new-pool']),
    [{ first: 'LocalHost' }, 'taken'],
    [{ first: '4711', second: '0', witness: 'pve_3' }, 'new-node'],
    [{ witnessLan: '10.1.0.1', gateway: '10.1.0.1' }, 'same'],
    [{ firstLan: '10.1.0.0' }, 'lanEdge'],
    [{ firstLan: '10.1.0.5/42' }, 'network'],
    [{ witness: 'localhost' }, 'taken'],
    [{ pool: 'rpool' }, 'taken'],
    [{ storage: 'local-zfs' }, 'taken'],
    [{ storage: 'backup' }, 'taken'],
    [{ nas: '192.168.1.300' }, 'host'],
    [{ nas: 'nas; reboot' }, 'host'],
  ])('refuses %j', (typed, problem) => {
    for (const name of Object.keys(typed)) expect(read(typed).get(name), name).toMatchObject({ problem });
  });

  const PLAN = {
    firstLan: '10.9.0.11',
    first1: '10.10.20.11',
    firstCopy: '10.10.30.11',
    secondCopy: '10.10.30.12',
  };

  it.each([
    ['copyNetwork', '10.10.30.0/16', 'overlap', 'first1'],
    ['copyNetwork', '10.0.0.0/8', 'overlap', 'firstLan'],
    ['copyNetwork', '10.10.30.0/30', 'outside', 'firstCopy'],
    ['copyNetwork', '10.10.30.8/30', 'outside', 'secondCopy'],
    ['copyNetwork', '10.10.30.128/25', 'outside', 'firstCopy'],
    ['copyNetwork', '10.10.40.0/24', 'outside', 'firstCopy'],
    ['copyNetwork', 'a0a:1e00::/24', 'outside', 'firstCopy'],
    ['secondLan', '2001:db8::12', 'otherVersion', 'firstLan'],
    ['witnessLan', '2001:db8::20', 'otherVersion', 'firstLan'],
    ['gateway', 'fe80::1', 'otherVersion', 'firstLan'],
  ])('refuses %s %s, and keeps the rest of the plan', (name, value, problem, other) => {
    const readings = read({ ...PLAN, [name]: value });
    expect(readings.get(name)).toEqual({ problem, other });
    for (const [kept, value] of Object.entries(PLAN)) expect(readings.get(kept)).toEqual({ value });
  });

  it.each(['2d456361', '74f48532'])('accepts the plan that release %s stored', (release) => {
    const sample = readFileSync(`tests/released/${release}.json`, 'utf8');
    const plan = new URLSearchParams(/build-cluster\/[ \w]*": "([^"]*firstLan=[^"]*)"/.exec(sample)[1]);
    const filled = [...read(Object.fromEntries(plan))].filter(([name]) => plan.has(name));
    expect(filled.length).toBeGreaterThan(15);
    for (const [name, reading] of filled) expect(reading, name).toEqual({ value: plan.get(name) });
  });

  it.each([
    ...['10.10.30.0/24', '10.10.30.11/24', '10.10.30.8/29', '10.10.30.0/23'].map((copyNetwork) => ({
      ...PLAN,
      copyNetwork,
    })),
    { firstLan: '2001:db8::11', gateway: 'fe80::1' },
    { firstLan: '10.1.0.255/16', secondLan: '10.1.1.0', gateway: '10.1.0.1', dns: '10.1.0.1' },
    { firstLan: '172.20.5.11', gateway: '172.20.5.1', witnessLan: '198.51.100.7', dns: '9.9.9.9' },
    { firstLan: '2001:db8:0:1::11/56', secondLan: '2001:db8:0:2::12' },
    { firstLan: '10.1.0.0/31', gateway: '10.1.0.1' },
    { first: '1a', second: '2-1', witness: 'q3' },
    { pool: 'logs', domain: 'lan' },
    { pool: 'ssd-mirror', domain: '47.example' },
    { first0: 'fd00:0:0:1::1', second0: 'FD00::1:0:0:0:2', first1: 'fd00:0:0:2::1' },
    { firstLan: '10.1.0.5/22', secondLan: '10.1.3.5', witnessLan: '10.1.0.9', nas: '10.1.0.9' },
    { nas: 'nas01.example.net' },
  ])('accepts %j', (typed) => {
    for (const [name, text] of Object.entries(typed))
      expect(read(typed).get(name)).toEqual({ value: name === 'firstLan' ? text.split('/')[0] : text });
  });

  it.each([
    ['172.20.5.11', 'gateway', '192.168.0.1', 'otherLan'],
    ['172.20.5.11', 'secondLan', '172.20.6.12', 'otherLan'],
    ['172.20.5.11/22', 'secondLan', '172.20.8.12', 'otherLan'],
    ['172.20.5.11/28', 'gateway', '172.20.5.254', 'otherLan'],
    ['2001:db8::11', 'gateway', '2001:db8:1::1', 'otherLan'],
    ['172.20.5.11', 'gateway', '172.20.5.255', 'lanEdge'],
    ['172.20.5.11/22', 'secondLan', '172.20.4.0', 'lanEdge'],
    ['172.20.5.11/16', 'first0', '172.20.99.1', 'sameSubnet'],
  ])('with the first node at %s, refuses %s %s', (firstLan, name, value, problem) => {
    expect(read({ firstLan, [name]: value }).get(name)).toEqual({ problem, other: 'firstLan' });
  });

  it.each([
    ['2', { first1: '10.0.1.1', first0: '10.0.1.1', second0: '10.0.1.2' }, ['first1']],
    ['2', { port1: 'eno2', copyPort: 'eno2', port0: 'eno2' }, ['port1', 'copyPort']],
    ['4', { firstCopy: '10.0.2.1', first1: '10.0.2.1', firstLan: '10.0.3.1' }, ['firstCopy']],
    ['4', { first1: '10.0.1.1', first0: '10.0.1.2' }, ['first1', 'first0']],
    ['5', { firstCopy: '10.0.2.1', firstLan: '10.0.2.9' }, ['firstCopy', 'firstLan']],
  ])('with %s ports and %j, refuses only %j', (ports, typed, refused) => {
    const facts = new Map([
      ['two-ports', ports === '2'],
      ['copy-port', ports === '5'],
    ]);
    const readings = readNames(loadGuide('build-cluster').guide.names, typed, facts);
    expect(Object.keys(typed).filter((name) => readings.get(name).problem)).toEqual(refused);
  });

  it.each(['', 'en/'])('uses each name under the condition that shows its field (%s)', (folder) => {
    const page = readFileSync(`content/docs/${folder}how-to/build-cluster.mdx`, 'utf8');
    const rows = [...page.matchAll(/(?:<If is="([^"]+)">\s*)?<Fields [^>]*names="([^"]+)"/g)];
    const { names } = loadGuide('build-cluster').guide;
    expect(rows.length).toBeGreaterThan(4);
    for (const [, condition, row] of rows)
      for (const name of row.split(' ')) expect(names[name].if, name).toBe(condition);
  });
});

describe('an address of the plan', () => {
  const { names } = loadGuide('build-cluster').guide;

  it.each([
    [{ firstLan: '10.4.1.11/23' }, 'firstLan', '10.4.1.11/23'],
    [{ firstLan: '10.4.1.11' }, 'firstLan', '10.4.1.11/24'],
    [{ firstLan: '10.4.1.11/23', secondLan: '10.4.0.12' }, 'secondLan', '10.4.0.12/23'],
    [{ firstLan: '10.4.1.11/23', witnessLan: '10.4.0.9' }, 'witnessLan', '10.4.0.9/23'],
    [{ firstLan: '10.4.1.11/23', witnessLan: '10.8.0.9' }, 'witnessLan', '10.8.0.9'],
    [{ firstLan: '10.4.1.11/23', witnessLan: '10.8.0.9/16' }, 'witnessLan', '10.8.0.9/16'],
    [{ first0: '10.5.0.1/30', second0: '10.5.0.2' }, 'second0', '10.5.0.2/30'],
    [{ first0: 'fd00:5::1' }, 'first0', 'fd00:5::1/64'],
  ])('with %j, gives %s as %s', (typed, name, expected) => {
    expect(readNames(names, typed).get(name)).toEqual({ value: expected.split('/')[0] });
    expect(withPrefixLength(names, typed, name)).toBe(expected);
  });

  it.each([
    [{ firstLan: '10.4.1.11', secondLan: '10.4.1.12/23' }, 'secondLan', 'otherLength'],
    [{ first0: '10.5.0.1/30', second0: '10.5.0.2/24' }, 'second0', 'otherLength'],
    [{ first0: '10.5.0.1/30', second0: '10.5.0.6' }, 'second0', 'otherSubnet'],
  ])('with %j, refuses %s', (typed, name, problem) => {
    expect(readNames(names, typed).get(name)?.problem).toBe(problem);
  });

  it.each(['', 'en/'])('has its prefix length where a machine gets it, in /%s', (folder) => {
    const page = readFileSync(`content/docs/${folder}how-to/build-cluster.mdx`, 'utf8');
    for (const name of Object.keys(names).filter((one) => /^(?:first|second|witness)./.test(one)))
      expect(page).toContain(`<Planned name="${name}" cidr />`);
  });

  it('reaches a command or a sentence, like every other value of the plan', () => {
    const guide = loadGuide('build-cluster');
    const page = readFileSync('content/docs/en/how-to/build-cluster.mdx', 'utf8');
    const used = templatesOf(guide).flatMap(placeholdersIn);
    expect(
      guide.planned.filter((name) => !used.includes(name) && !page.includes(`<Planned name="${name}"`)),
    ).toEqual([]);
  });
});

it.each(['update-node', 'shut-down-cluster'])(
  '%s stops for Ceph’s missing copies, but not for its old keys',
  (id) => {
    const passes = new RegExp(loadGuide(id).guide.signs?.['ceph-ok']?.shows ?? '', 'm');
    const keys =
      'HEALTH_ERR 7 auth service entities with insecure key types; Monitors are configured to issue insecure service tickets';
    const rests = ['', '; noout flag(s) set', '; 1 osds down', '; Degraded data redundancy: 9 pgs degraded'];
    expect(rests.map((rest) => passes.test(keys + rest))).toEqual([true, true, false, false]);
  },
);
