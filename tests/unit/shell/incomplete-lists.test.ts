/**
 * The simulator's lists of man pages, packages, files and options are incomplete. Anything that a real host has must
 * be reported as not simulated rather than nonexistent, and no setting may be silently ignored.
 */

import { describe, expect, it } from 'vitest';
import { startSimulation } from '#shell/simulation.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { zfsSandboxSpec } from '#simulator/scenarios/zfs-sandbox.ts';
import { openShell } from '../support/shell.ts';

describe('on a node with a pool', () => {
  const on = openShell('pair');
  on.run('PMX1', 'zpool create tank sda special sdb; zfs create tank/iso');

  it.each([
    'man zpool-clear',
    'man zpool clear',
    'man -f zfs-send',
    'man 4 zfs',
    'man ip-link',
    'zpool help scrub',
    'pveam download local ubuntu-24.04-standard_24.04-2_amd64.tar.zst',
    'pveam available --section turnkeylinux',
    'apt install netcat-openbsd',
    'dpkg -s tzdata',
    'systemctl status tank-iso.mount',
    'systemctl status rpc-statd',
    'cat /var/log/apt/history.log',
    'ls /sys/module/ixgbe',
    'ls /dev/nvme0',
    'journalctl _TRANSPORT=kernel',
    'ip -6 route',
    'ip neighbour show dev eno1',
    'ss -tln sport = :22',
    'sed --version',
    'id www-data',
    'zpool set compatibility=grub2 tank',
    'pvesh get /nodes/PMX1/vzdump/defaults',
    'pvesh get /nodes/PMX1/lxc/200/interfaces',
    'pvesh get /nodes/PMX1/qemu/100/cloudinit/dump',
  ])('`%s` is not simulated', (line) => {
    const { text, exitCode } = on.run('PMX1', line);
    expect(text).toMatch(/^.*: not simulated yet\n(Quorate: Use .*\n)?$/);
    expect(exitCode).not.toBe(0);
  });

  it.each([
    'pveam available',
    'dpkg -l',
    'apt search zfs',
    'man -k snapshot',
    'man 7 signal',
    'apt install cowsay',
  ])('`%s` says that its list is incomplete', (line) => {
    expect(on.run('PMX1', line).text).toMatch(/Quorate: .*rest is not simulated\.\n$/);
  });

  it('knows the options of vzdump that it does not simulate', () => {
    expect(on.run('PMX1', 'vzdump --stop').text).toContain('stop: not simulated yet');
  });

  it.each([
    ['x86-64-v2-AES', /^update VM 100: -cpu x86-64-v2-AES\n$/],
    ['flags=+aes,cputype=Skylake-Server-v4', /^update VM 100: .*\n$/],
    ['Host', /Built-in cputype 'Host' is not defined/],
    ['custom-mine', /not simulated yet/],
    ['EPYC-Rome', /'cpu: EPYC-Rome': not simulated/],
  ])('checks the processor type %s', (type, expected) => {
    on.run('PMX1', 'qm create 100');
    expect(on.run('PMX1', `qm set 100 --cpu ${type}`).text).toMatch(expected);
  });

  it('refuses a template that cannot exist', () => {
    expect(on.run('PMX1', 'pveam download local windows-11.iso').text).toContain('no such template');
  });

  it.each([
    'sharenfs=on',
    'sharesmb=on',
    'snapdir=visible',
    'overlay=off',
    'volmode=none',
    'special_small_blocks=4096',
  ])('reports that %s has no effect', (setting) => {
    expect(on.run('PMX1', `zfs set ${setting} tank/iso`).text).toContain(
      `tank/iso: '${setting}': not simulated`,
    );
  });

  it('does not advise setting sharenfs when it is set', () => {
    expect(on.run('PMX1', 'zfs share tank').text).toContain('legacy share');
    on.run('PMX1', 'zfs set sharenfs=on tank');
    for (const line of ['zfs share tank', 'zfs share -a'])
      expect(on.run('PMX1', line).text).toBe('zfs share over NFS or SMB: not simulated yet\n');
  });
});

it('has no JSON output and no `scrub -C` in OpenZFS 2.2', () => {
  openShell('pair-8.4').play(
    ...['zpool status', 'zpool list', 'zpool get', 'zfs list', 'zfs get', 'zfs mount'].map(
      (command) => `PMX1# ${command} -j\n=> invalid option 'j'\n!> [-j`,
    ),
    "PMX1# zpool scrub -C tank\n=> invalid option 'C'",
  );
});

describe('what OpenZFS 2.4 changed', () => {
  const POOL = 'PMX1# zpool create tank sda; echo a > /tank/a';

  it('is missing in 2.3', () => {
    openShell(startSimulation(zfsSandboxSpec(presets.pair, { version: '2.3', disks: [2 ** 33] }))).play(
      POOL,
      `PMX1# zfs rewrite -P /tank/a
      => invalid option 'P'
      => rewrite [-rvx]
      PMX1# zpool scrub -a
      => invalid option 'a'
      => scrub [-e | -s | -p | -C] [-w] <pool> ...
      PMX1# zpool trim --all
      => invalid option '--all'
      PMX1# zpool initialize -a
      => invalid option 'a'
      PMX1# zarcsummary; arcstat
      => zarcsummary: command not found
      => Use "arc_summary" instead.
      => dmh%`,
    );
  });

  it('is there in 2.4', () => {
    openShell(startSimulation(zfsSandboxSpec(presets.pair, { version: '2.4', disks: [2 ** 33] }))).play(
      POOL,
      `PMX1# zfs rewrite -Pv /tank/a
      => /tank/a
      !> invalid
      PMX1# zpool scrub -a; zpool status
      => scan: scrub
      PMX1# arcstat; zarcsummary
      => renamed this program to "zarcstat"
      => dmh%
      => ZFS Subsystem Report`,
    );
  });
});
