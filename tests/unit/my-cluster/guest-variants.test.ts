import { expect, it } from 'vitest';
import { corosyncConf, facts, importOrThrow } from './support.ts';

const guest = (text: string) => importOrThrow(text).inventory.guests[0];
const config = (lines: string) => `qm config 100\nmemory: 512\nscsi0: fast:vm-100-disk-0\n${lines}\n`;

it('reads a row of qm list whose name was replaced by several words', () => {
  expect(facts('100 my mail server running 2048 32.00 77').guests).toEqual([{ id: 100 }]);
});

it('reads an excerpt of a configuration, which leaves earlier settings alone', () => {
  expect(facts('name: mail\nscsi0: fast:vm-107-disk-0').guests).toEqual([{ id: 107 }]);
  const text = `${config('onboot: 1\nhostpci0: 01:00')}qm config 100 | grep cores\ncores: 2`;
  expect(guest(text)).toMatchObject({ startsOnBoot: true, ties: [{ kind: 'pci' }] });
});

it('ends a guest configuration where a storage section begins', () => {
  expect(facts(config('nfs: filer\n content images')).storages).toEqual([{ id: 'filer', type: 'nfs' }]);
});

it('drops a comment after a storage property', () => {
  const { storages } = importOrThrow('lvm: san\n shared 1 # all nodes\n nodes elm # for now').paste;
  expect(storages.get('san')).toMatchObject({ isShared: true, nodes: ['elm'] });
});

it.each([
  ['', 'ceph'],
  [' monhost 10.9.0.1', 'external'],
])('distinguishes Ceph on the nodes from an external cluster: %j', (line, kind) => {
  const text = `${corosyncConf(['elm', 'oak', 'ash'])}${config('')}rbd: fast\n content images\n${line}`;
  expect(importOrThrow(text).inventory.storages[0]?.kind).toBe(kind);
});
