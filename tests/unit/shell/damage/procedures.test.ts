/** Procedures of the admin guide, command by command. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { editCorosync, expectVotes, JOIN } from './scripts.ts';

test.each(['pair', 'pair-8.4', 'pair-7.3'])(
  'separate a node without reinstalling, then join it again (%s)',
  (scenario) => {
    openShell(scenario).play(`
    PMX2# systemctl stop pve-cluster
    PMX2# systemctl stop corosync
    PMX2# pmxcfs -l
    => [main] notice: forcing local mode (although corosync.conf exists)
    PMX2# rm /etc/pve/corosync.conf && rm -r /etc/corosync/* && killall pmxcfs && echo done
    => done
    PMX2# systemctl start pve-cluster
    PMX1# pvecm delnode PMX2
    => no quorum?
    PMX1# pvecm expected 1
    PMX1# pvecm delnode PMX2
    PMX2# rm /var/lib/corosync/* && rm -r /etc/pve/nodes/PMX1 && echo done
    => done
    PMX1# rm -r /etc/pve/nodes/PMX2
    PMX2# ssh 192.0.2.11 hostname
    => PMX1
    PMX1# sed -i '/root@PMX2/d' /etc/pve/priv/authorized_keys
    PMX2# ssh -o BatchMode=yes 192.0.2.11 hostname
    => Permission denied
    ${JOIN}
    PMX2# yes
    => successfully added node
    ${expectVotes('PMX1', 2)}
    PMX2# qm create 100; qm migrate 100 PMX1
    => migration finished successfully`);
  },
);

test('HA uses a node again that is removed and joins within the hour', () => {
  openShell('trio').play(`
    PMX1# qm create 100 --memory 512
    PMX1# ha-manager add vm:100 --state started
    @ advance 1m
    PMX2# systemctl stop pve-cluster corosync; pmxcfs -l
    PMX2# rm /etc/pve/corosync.conf && rm -r /etc/corosync/* && killall pmxcfs
    PMX2# systemctl start pve-cluster
    PMX2# rm /var/lib/corosync/* && rm -r /etc/pve/nodes/PMX1 /etc/pve/nodes/PMX3 /etc/pve/ha/*
    PMX1# pvecm delnode PMX2
    @ advance 5m
    PMX1# grep -o '"PMX2":"[a-z]*"' /etc/pve/ha/manager_status
    => "gone"
    ${JOIN}
    PMX2# yes
    => successfully added node
    @ advance 2m
    PMX1# grep -o '"PMX2":"[a-z]*"' /etc/pve/ha/manager_status
    => "online"
    PMX1# ha-manager migrate vm:100 PMX2
    @ advance 2m
    PMX1# ha-manager status
    => vm:100 (PMX2, started)`);
});

test('only one pmxcfs runs at a time', () => {
  openShell('pair').play(`
    PMX2# pmxcfs -l
    => unable to acquire pmxcfs lock
    PMX2# systemctl stop pve-cluster; pmxcfs -l; systemctl start pve-cluster; pgrep -a pmxcfs
    => Job for pve-cluster.service failed
    => pmxcfs -l
    PMX2# killall -9 pmxcfs; killall pmxcfs; systemctl start pve-cluster
    => pmxcfs: no process found
    ${expectVotes('PMX2', 2)}`);
});

test('change the address of a link, restarting corosync node by node', () => {
  openShell('trio').play(`
    PMX2# sed -i 's/10.10.10.12/10.10.10.22/' /etc/network/interfaces; ifreload -a
    ${editCorosync('s/10.10.10.12/10.10.10.22/')}
    PMX1# journalctl -b -u corosync -n 5
    => Config reload requested
    => new config has different address for link 0 (addr changed from 10.10.10.12 to 10.10.10.22). Internal value was NOT changed.
    PMX1# corosync-cfgtool -n
    => ->10.10.10.12) enabled mtu
    PMX1# systemctl restart corosync
    ${expectVotes('PMX1', 3)}
    PMX2# systemctl restart corosync
    ${expectVotes('PMX2', 3)}
    PMX3# systemctl restart corosync
    ${expectVotes('PMX3', 3)}
    PMX1# corosync-cfgtool -n
    => ->10.10.10.22) enabled connected`);
});

test('separate the cluster network after creation, then add a redundant link', () => {
  openShell('empty-pair').play(`
    PMX1# pvecm create lab
    PMX2# pvecm add 192.0.2.11
    PMX2# proxmox
    PMX2# yes
    ${editCorosync('s/192.0.2/10.10.10/')}
    PMX1# systemctl restart corosync
    ${expectVotes('PMX1', 1)}
    PMX2# systemctl restart corosync
    ${expectVotes('PMX1', 2)}
    ${editCorosync(String.raw`s/ring0_addr: 10.10.10\(.*\)/&\nring1_addr: 10.10.20\1/; s/^totem {/&\ninterface {\nlinknumber: 1\n}/`, 11)}
    PMX1# journalctl -b -u corosync
    => host: 2 link: 1 is up
    @ fault unplug PMX1 eno2
    ${expectVotes('PMX1', 2)}`);
});

test('replace a link without a restart by removing it and adding it again', () => {
  openShell('pair').play(`
    ${editCorosync('/ring1_addr/d')}
    ${editCorosync(String.raw`s/name: \(.*\)/&\nring1_addr: \1/; s/\nring1_addr: pve-cluster//`, 11)}
    @ fault unplug PMX1 eno2
    @ advance 20s
    PMX1# touch /etc/pve/probe && corosync-cfgtool -n
    => (192.0.2.11->192.0.2.12) enabled connected`);
});
