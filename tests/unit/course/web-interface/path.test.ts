import { describe, expect, it } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { clickPath } from '#course/web-interface/path.ts';

const pair = simulationOf({ cluster: 'pair-qdevice' }).world;
const alone = simulationOf({ cluster: 'empty-pair' }).world;

/** Converts a script line to its click path, with one short text per move. */
function outline(line: string, world = pair): string[] {
  return clickPath(parseSolution(line), world).map((move) => {
    if (move.kind === 'line') return move.line.kind;
    if (move.kind === 'shell') return `${move.reason}: ${move.command.text}`;
    const { host, resource, page, row, action } = move.click;
    return [host, resource, page, row, action, move.lacks && `lacks ${move.lacks}`].filter(Boolean).join(' ');
  });
}

describe('a read-only command', () => {
  it.each([
    ['pveversion', 'node/PMX1 summary'],
    ['pvecm status', 'datacenter ha lacks votes'],
    ['pvecm nodes', 'datacenter summary lacks qdevice'],
    ['watch -n 2 ha-manager status', 'datacenter ha'],
    ['pvesr status | cut -c 1-33', 'node/PMX1 replication'],
    ['zpool status tank', 'node/PMX1 zfs tank zfs.detail'],
    ['zpool status', 'node/PMX1 zfs'],
    ['zpool status -x', 'node/PMX1 zfs'],
    ['smartctl -a /dev/sda', 'node/PMX1 disks /dev/sda disk.smart'],
    ['pveam list local', 'storage/PMX1/local ct-templates'],
    ['pct config 101', 'lxc/101 resources'],
    ['journalctl -fu pve-ha-crm', 'node/PMX1 system pve-ha-crm service.log'],
    ['journalctl -u pve-ha-lrm -n 13', 'node/PMX1 system pve-ha-lrm service.log'],
    ['journalctl -u watchdog-mux', 'node/PMX1 syslog lacks filter'],
    ['journalctl -u pve-ha-crm -u pve-ha-lrm', 'node/PMX1 syslog lacks filter'],
    ['journalctl -n 20', 'node/PMX1 syslog'],
  ])('%s leads to its page', (command, place) => {
    expect(outline(`PMX1# ${command}`)).toEqual([`PMX1 ${place}`]);
  });

  it('zpool status opens the details of each existing pool', () => {
    const { world } = simulationOf({ cluster: 'pair', setup: ['PMX1# zpool create tank nvme0n1'] });
    expect(outline('PMX1# zpool status', world)).toEqual(['PMX1 node/PMX1 zfs tank zfs.detail']);
  });
});

describe('a command without a click path', () => {
  it.each([
    ['PMX1', 'pvecm status | grep Total', 'votes'],
    ['PMX1', 'pvecm expected 1', 'expected'],
    ['PMX1', 'zpool status -v tank', 'damaged-files'],
    ['PMX1', 'zpool replace tank sda sdb', 'pool-devices'],
    ['PMX1', 'zpool create z mirror /root/a /root/b', 'file-pool'],
    ['PMX1', 'zfs list -H -t snapshot', 'snapshots'],
    ['PMX1', 'ssh PMX2 zfs get compression tank', 'datasets'],
    ['PMX1', 'sleep 3; pct exec 101 -- date', 'container'],
    ['PMX1', 'systemctl status watchdog-mux', 'services'],
    ['PMX1', 'pvesr status > /root/jobs', 'unknown'],
    ['zeuge', 'journalctl -n 20', 'no-interface'],
    ['zeuge', 'apt install corosync-qnetd', 'qdevice'],
  ])('%s# %s stays a shell command, with the reason', (host, command, reason) => {
    expect(outline(`${host}# ${command}`)).toEqual([`${reason}: ${command}`]);
  });

  it('is split off from the rest of its line', () => {
    expect(outline('PMX1# zpool list tank; sleep 2; zfs list')).toEqual([
      'PMX1 node/PMX1 zfs',
      'advance',
      'datasets: zfs list',
    ]);
  });
});

describe('ssh to another node', () => {
  it('stays in the same tab, which passes the request on', () => {
    expect(outline('PMX2# ssh root@PMX1 "pvesr status"')).toEqual(['PMX2 node/PMX1 replication']);
  });

  it('uses that node’s tab for its view of the datacenter', () => {
    expect(outline('PMX2# ssh PMX1 ha-manager status')).toEqual(['PMX1 datacenter ha']);
  });

  it('uses that node’s tab if the two are not in one cluster', () => {
    expect(outline('PMX2# ssh PMX1 pveversion', alone)).toEqual(['PMX1 node/PMX1 summary']);
  });
});
