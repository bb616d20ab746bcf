import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { fillCommand, markOf, NO_NAMES, type OwnNames } from '#course/how-to/fill-command.ts';
import {
  NAME_KINDS,
  type NameKind,
  type NameRules,
  WORD_FORMATS,
  type WordFormat,
} from '#course/how-to/names.ts';
import { guestTypeIn, ownerTypeIn, readName, readNames } from '#course/how-to/read-names.ts';

const own = (values: Record<string, string>): OwnNames => ({ type: 'ct', valueFor: (name) => values[name] });
/** With history expansion, as in the reader's shell, so that `!` is special. */
const bash = (script: string): string =>
  execFileSync('bash', { input: `HISTFILE=; set -H -o history\n${script}`, encoding: 'utf8' });

describe('a typed name', () => {
  it.each<[NameKind | WordFormat, string, string]>([
    ['guest', ' 105\u200b ', '105'],
    ['guest', 'vm:105', '105'],
    ['guest', 'CT 105', '105'],
    ['guest', '105 (mail)', '105'],
    ['node', 'root@pve-01:~#', 'pve-01'],
    ['node', '"pve1"', 'pve1'],
    ['node', 'pve1 (local)', 'pve1'],
    ['nodes', 'a, b c, a,', 'a,b,c'],
    ['disk', '/dev/disk/by-id/nvme-eui.0025', 'nvme-eui.0025'],
    ['disk', 'usb-X_1-0:0 -> ../../sdb', 'usb-X_1-0:0'],
    ['nodes', 'nodes a:2, b:1', 'a:2,b:1'],
    ['resources', 'resources ct:101, vm:100,', 'ct:101,vm:100'],
    ['node', 'local/pve2', 'pve2'],
    ['vdev', 'sdb3', 'sdb3'],
    ['vdev', '12345678901234567890', '12345678901234567890'],
    ['dataset', 'rpool/old files', 'rpool/old files'],
    ['snapshot', '@auto_12:00', 'auto_12:00'],
    ['snapshot', '[old]', 'old'],
    ['storage', 'local-zfs (pve1)', 'local-zfs'],
    ['address', '10.0.0.1/24', '10.0.0.1'],
    ['address', '[fd00::1]', 'fd00::1'],
    ['interface', 'eno1.20@eno1:', 'eno1.20'],
    ['number', '08', '8'],
    ['network', '10.10.30.2/30', '10.10.30.2/30'],
    ['network', '[fd00:30::12]/64', 'fd00:30::12/64'],
    ['drive', 'rootfs:', 'rootfs'],
    ['drive', 'Hard Disk (virtio1)', 'virtio1'],
    ['spare-drive', 'scsi1:', 'scsi1'],
    ['spare-drive', 'mp0: fast:subvol-105-disk-1,mp=/srv', 'mp0'],
    ['cd-drive', 'CD/DVD Drive (ide2)', 'ide2'],
    ['guest-disk', 'fast:vm-105-disk-0', 'vm-105-disk-0'],
    ['guest-disk', 'rpool/data/subvol-105-disk-1', 'subvol-105-disk-1'],
    ['guest-disk', 'vm-105-cloudinit:', 'vm-105-cloudinit'],
    ['volume', 'pbs:backup/vm/105/2026-01-01T10:00:00Z', 'pbs:backup/vm/105/2026-01-01T10:00:00Z'],
  ])('%s: reads %j as %j', (kind, typed, value) => {
    expect(readName(kind, typed)).toEqual({ value });
  });

  it.each<[NameKind | WordFormat, string, string]>([
    ['guest', '99', 'guest'],
    ['guest', '105 106', 'guest'],
    ['guest', '105 (a) 106 (b)', 'guest'],
    ['node', 'pve1.example.org', 'node'],
    ['nodes', 'a, -b', 'nodes'],
    ['cluster', 'production-berlin', 'cluster'],
    ['cluster', 'Prod Cluster', 'cluster'],
    ['resources', 'vm:100,101', 'resources'],
    ['disk', 'sdb', 'kernelName'],
    ['disk', '/dev/nvme0n1', 'kernelName'],
    ['disk', 'ata-X-part3', 'partition'],
    ['disk', '/dev/disk/by-id/', 'disk'],
    ['snapshot', 'a%b', 'range'],
    ['snapshot', 'a,b', 'range'],
    ['snapshot', '@', 'snapshot'],
    ['dataset', 'tank/../x', 'dots'],
    ['dataset', 'tank@a', 'dataset'],
    ['pool', 'mirror-0', 'reserved'],
    ['pool', 'rpool/data', 'pool'],
    ['job', '105', 'job'],
    ['path', '/', 'path'],
    ['address', '10.0.0.256', 'address'],
    ['address', '10.0.0', 'address'],
    ['address', '1::2::3', 'address'],
    ['network', '10.10.30.2', 'network'],
    ['network', '10.10.30.2/32', 'network'],
    ['network', '10.10.30.2/64', 'network'],
    ['network', 'fd00::1/128', 'network'],
    ['drive', 'memory', 'drive'],
    ['drive', 'scsihw', 'drive'],
    ['spare-drive', 'net0:', 'spare-drive'],
    ['spare-drive', 'scsi.', 'spare-drive'],
    ['spare-drive', 'rootfs', 'essentialDrive'],
    ['spare-drive', 'efidisk0', 'essentialDrive'],
    ['spare-drive', 'tpmstate0:', 'essentialDrive'],
    ['cd-drive', 'virtio0', 'cd-drive'],
    ['guest-disk', 'scsi1', 'guest-disk'],
    ['guest-disk', 'vm-105-disk-.+', 'guest-disk'],
  ])('%s: refuses %j (%s)', (kind, typed, problem) => {
    expect(readName(kind, typed)).toEqual({ problem });
  });

  it.each([...NAME_KINDS, ...WORD_FORMATS])(
    '%s: is never an option, a pattern, a command or its own mark',
    (kind) => {
      for (const typed of ['-f', '..', '.', '*', '$(id)', 'a|b', markOf(kind)])
        expect(readName(kind, typed), typed).toEqual({ problem: expect.any(String) });
      expect(readName(kind, '  ')).toEqual({});
    },
  );

  it('can name the type of its guest', () => {
    expect(['CT 105', 'lxc/105', 'vm:105', '105'].map(guestTypeIn)).toEqual(['ct', 'ct', 'vm', undefined]);
  });

  it.each([
    ['scsi1', [undefined, 'vmDrive', undefined]],
    ['mp0', ['ctDrive', undefined, undefined]],
    ['unused0', [undefined, undefined, undefined]],
  ])('%s must fit the type of its guest, once that is chosen', (drive, problems) => {
    const read = (type: string) => readNames({ drive: { kind: 'word', format: 'drive' } }, { type, drive });
    expect(['vm', 'ct', ''].map((type) => read(type).get('drive')?.problem)).toEqual(problems);
  });

  const rules: NameRules = {
    good: { kind: 'disk' },
    fresh: { kind: 'disk' },
    old: { kind: 'vdev', differsFrom: ['good'] },
    node: { kind: 'node' },
    nodes: { kind: 'nodes' },
    dead: { kind: 'node', differsFrom: ['node', 'nodes'] },
  };
  it.each<[Record<string, string>, string[]]>([
    [{ good: 'nvme-A', fresh: '/dev/disk/by-id/nvme-A_1' }, []],
    [{ good: 'ata-A', old: 'ata-A-part3' }, []],
    [{ node: 'pve1', dead: 'PVE1' }, []],
    [{ nodes: 'a, b:2', dead: 'b' }, []],
    [{ node: 'pve1', nodes: 'pve1', dead: 'pve10' }, ['node', 'nodes', 'dead']],
  ])('of %j, only %j have a value', (typed, valid) => {
    expect([...readNames(rules, typed)].flatMap(([name, { value }]) => (value ? name : []))).toEqual(valid);
  });
});

describe('a filled command', () => {
  const values = [
    'plain',
    'two  words',
    "it's",
    'a"b',
    '$HOME',
    '`echo x`',
    'a\\',
    'a!b',
    '*',
    '#a',
    'a;b',
    '{x}',
    '$&',
  ];

  it.each([
    ['{x}', ''],
    ["'a {x}'", 'a '],
    ['"a {x}"', 'a '],
    [`"it's {x}"`, "it's "],
    [`'"{x}'`, '"'],
    ["\\'{x}", "'"],
    ['"$(printf %s {x})"', ''],
  ])('gives bash each value unchanged in %s', (word, before) => {
    const lines = values.map((x) => fillCommand(`printf '[%s]\\n' ${word}\n`, own({ x })));
    expect(bash(lines.join(''))).toBe(values.map((x) => `[${before}${x}]\n`).join(''));
  });

  it('has marks that bash neither expands nor reads as redirections', () => {
    expect(bash(fillCommand('echo /nodes/{dead} {a},{newDisk} "{a}"\n', NO_NAMES))).toBe(
      '/nodes/{DEAD} {A},{NEW_DISK} {A}\n',
    );
  });

  it('quotes neither plain names nor the words for a guest', () => {
    expect(fillCommand('{qm} migrate {guest} {to} {migration}', own({ guest: '105' }))).toBe(
      'pct migrate 105 {TO} --restart',
    );
    expect(fillCommand('{migration}', NO_NAMES)).toBe('--online --with-local-disks');
  });

  it.each([
    ['scp {a}:/x /y', "scp '[fd00::1]':/x /y"],
    ['scp /x root@{a}:', "scp /x root@'[fd00::1]':"],
    ['curl https://{a}/x', "curl https://'[fd00::1]'/x"],
    ['ssh root@{a}', 'ssh root@fd00::1'],
    ['pvecm add {a} --link0 {a}', 'pvecm add fd00::1 --link0 fd00::1'],
  ])('has brackets only where an IPv6 address needs them: %s', (template, command) => {
    expect(fillCommand(template, own({ a: 'fd00::1' }))).toBe(command);
    expect(fillCommand(template, own({ a: '10.0.0.1' }))).toBe(template.replaceAll('{a}', '10.0.0.1'));
  });

  it('never fills half of a substitution', () => {
    expect(fillCommand("sed 's/{old}/{new}/'", own({ old: '10.0.0.1' }))).toBe("sed 's/{OLD}/{NEW}/'");
  });
});

it.each([
  ['job', '205-0', undefined],
  ['word', 'vm-205-disk-0', undefined],
  ['dataset', 'data/subvol-205-disk-1', 'ct'],
  ['volume', 'nas:backup/vzdump-lxc-205-2026_03_02-09_01_41.tar.zst', 'ct'],
  ['volume', 'pbs:backup/vm/205/2026-03-02T08:01:41Z', 'vm'],
])('accepts the %s %s only for its own guest', (kind, part, type) => {
  const rules = { guest: { kind: 'guest' }, part: { kind, ofGuest: true } };
  const problems = ['205', '', '2050'].map((guest) => readNames(rules, { guest, part }).get('part').problem);
  expect(problems).toEqual([undefined, undefined, 'otherGuest']);
  expect(ownerTypeIn(part)).toBe(type);
});
