/** The form of each guide must accept the names with which the guide is played. */
import { globSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readName, readNames } from '../../../src/course/how-to/read-names.ts';
import { valuesOf } from '../../../src/course/how-to/template.ts';
import { GUIDES_FOLDER, loadGuide } from '../../../src/site/how-to/files.ts';

it.each(globSync('*/exercise.yaml', { cwd: GUIDES_FOLDER }).map(dirname))(
  'the form of %s accepts the names of its runs',
  (id) => {
    const page = loadGuide(id);
    const rules = Object.entries(page.guide.names);
    const readings = readNames(
      page.guide.names,
      Object.fromEntries(rules.map(([name, { example }]) => [name, String(example)])),
    );
    for (const [name, { kind, format, example, differsFrom = [] }] of rules) {
      expect(readings.get(name), name).toEqual({ value: String(example) });
      expect([...readings.keys()]).toEqual(expect.arrayContaining(differsFrom));
      for (const variant of page.variants ?? []) {
        const value = String(valuesOf(page, variant.values)[name]);
        expect(readName(format ?? kind, value), `${variant.id}: ${name}`).toEqual({ value });
      }
    }
  },
);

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

describe('the plan of the build guide', () => {
  const read = (typed: Record<string, string>) => readNames(loadGuide('build-cluster').guide.names, typed);

  it.each([
    [{ first0: '172.16.2.1', second0: '172.16.1.2' }, 'otherSubnet'],
    [{ first1: '10.0.1.1', second1: 'fd00::2' }, 'otherSubnet'],
    [{ firstCopy: 'fd00:0:0:1::1', secondCopy: 'fd00:0:0:2::1' }, 'otherSubnet'],
    [{ secondCopy: '10.0.3.2', copyNetwork: '10.0.4.0/24' }, 'otherSubnet'],
    [{ first0: '10.0.1.1', first1: '10.0.1.2' }, 'sameSubnet'],
    [{ second1: '192.168.1.9', firstLan: '192.168.1.5' }, 'sameSubnet'],
    [{ first0: '10.0.1.1', witnessLan: '10.0.1.20' }, 'sameSubnet'],
    [{ first0: '10.0.1.1', second0: '10.0.1.1' }, 'same'],
    [{ firstLan: '192.168.1.5', secondLan: '192.168.1.5' }, 'same'],
    [{ first0: '10.0.1.0' }, 'noHost'],
    [{ first0: '10.0.1.255' }, 'noHost'],
    [{ first0: '127.0.0.1' }, 'noHost'],
    [{ pool: 'rpool' }, 'taken'],
    [{ storage: 'local-zfs' }, 'taken'],
    [{ storage: 'backup' }, 'taken'],
    [{ nas: '192.168.1.300' }, 'host'],
    [{ nas: 'nas; reboot' }, 'host'],
  ])('refuses %j', (typed, problem) => {
    for (const name of Object.keys(typed)) expect(read(typed).get(name), name).toMatchObject({ problem });
  });

  it.each([
    { first0: 'fd00:0:0:1::1', second0: 'FD00::1:0:0:0:2', first1: 'fd00:0:0:2::1' },
    { firstLan: '10.1.0.5', secondLan: '10.1.3.5', witnessLan: '10.1.0.9', nas: '10.1.0.9' },
    { nas: 'nas01.example.net' },
  ])('accepts %j', (typed) => {
    for (const [name, value] of Object.entries(typed)) expect(read(typed).get(name)).toEqual({ value });
  });
});
