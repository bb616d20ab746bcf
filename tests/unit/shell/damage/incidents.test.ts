/** Frequent cluster incidents: each is produced, recognised and fixed. */
import { test } from 'vitest';
import { openShell } from '../../support/shell.ts';
import { editCorosync, expectVotes, JOIN, REPLICATED_VM } from './scripts.ts';

test('no quorum because one of two nodes is down', () => {
  openShell('pair').play(`
    @ fault power-off PMX2
    @ advance 30s
    PMX1# qm create 100
    => no quorum
    PMX1# pvecm expected 1; sleep 1; qm create 100; qm status 100
    => status: stopped
    @ fault power-on PMX2
    @ advance 3m
    ${expectVotes('PMX2', 2)}`);
});

test('a guest without HA is stuck on a dead node', () => {
  openShell('pair-qdevice').play(`
    ${REPLICATED_VM}
    @ fault power-off PMX1
    @ advance 1m
    PMX2# qm start 100
    => does not exist
    PMX2# mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/
    PMX2# qm start 100; qm status 100
    => status: running`);
});

test('the QDevice setup lacks the root login, then one package after the other', () => {
  openShell('pair').play(`
    zeuge# sed -i '/^PermitRootLogin/d' /etc/ssh/sshd_config; systemctl reload ssh
    PMX1# pvecm qdevice setup 192.0.2.20
    PMX1# yes
    PMX1# proxmox
    PMX1# proxmox
    PMX1# proxmox
    => Permission denied (publickey,password).
    zeuge# echo PermitRootLogin yes > /etc/ssh/sshd_config.d/root.conf; systemctl restart sshd
    PMX1# pvecm qdevice setup 192.0.2.20
    PMX1# proxmox
    => corosync-qnetd-certutil: command not found
    => qnetd-cacert.crt: No such file or directory
    zeuge# apt install -y corosync-qnetd
    PMX1# pvecm qdevice setup 192.0.2.20
    => INFO: generating cert request
    => command 'corosync-qdevice-net-certutil -r -n pve-cluster' failed: open3: exec of
    PMX1# pvecm qdevice setup 192.0.2.20 2>&1 | grep -c 'certutil: command not found'
    => 2
    PMX1# apt install -y corosync-qdevice; pvecm qdevice setup 192.0.2.20
    => qdevice-net-node.p12' failed: exit code 127
    PMX2# apt install -y corosync-qdevice
    PMX1# pvecm qdevice setup 192.0.2.20
    => set force to delete!
    PMX1# pvecm qdevice setup 192.0.2.20 --force
    ${expectVotes('PMX2', 3)}`);
});

test('the QDevice has no vote because qnetd is stopped', () => {
  openShell('pair-qdevice').play(`
    zeuge# systemctl stop corosync-qnetd
    ${expectVotes('PMX1', 2)}
    => A,NV,NMW
    zeuge# systemctl start corosync-qnetd
    ${expectVotes('PMX1', 3)}`);
});

test.each([
  ['PMX1# rm -r /etc/corosync/qdevice', "Can't init nss"],
  ['zeuge# apt purge -y corosync-qnetd; apt install -y corosync-qnetd', 'Disconnecting from server'],
])('the QDevice has no vote after %s', (damage, error) => {
  openShell('pair-qdevice').play(`
    ${damage}
    ${expectVotes('PMX1', damage.startsWith('PMX1') ? 3 : 2)}
    PMX1# systemctl restart corosync-qdevice
    ${expectVotes('PMX1', 2)}
    PMX1# journalctl -u corosync-qdevice
    => ${error}
    PMX1# pvecm qdevice remove; pvecm qdevice setup 192.0.2.20
    PMX1# yes
    PMX1# proxmox
    ${expectVotes('PMX1', 3)}`);
});

test.each(['corosync', 'pve-cluster'])(
  'a node with an HA guest fences itself without %s, unless HA was stopped first',
  (unit) => {
    openShell('trio').play(`
    PMX1# qm create 100; ha-manager add vm:100
    @ advance 1m
    PMX1# systemctl stop pve-ha-lrm; systemctl stop pve-ha-crm; systemctl stop ${unit}
    @ advance 3m
    PMX1# journalctl
    !> watchdog expired
    PMX1# systemctl start ${unit} pve-ha-crm pve-ha-lrm
    @ advance 3m
    PMX1# qm status 100; systemctl stop ${unit}
    => running
    @ advance 5m
    PMX1# journalctl -b -1 -u watchdog-mux
    => watchdog expired
    ${expectVotes('PMX1', 3)}`);
  },
);

test('corosync exits on a node that missed a change', () => {
  openShell('trio').play(`
    @ fault power-off PMX3
    @ advance 30s
    ${editCorosync('s/token_coefficient: 125/token_coefficient: 200/')}
    @ fault power-on PMX3
    @ advance 3m
    PMX3# journalctl -b -u corosync
    => Received config version (10) is different than my config version (3)! Exiting
    PMX3# scp PMX1:/etc/corosync/corosync.conf /etc/corosync/; systemctl restart corosync
    ${expectVotes('PMX3', 3)}
    => Config Version:   10`);
});

test('a node is alone after all its addresses have changed', () => {
  openShell('trio').play(`
    PMX3# sed -i 's,13/24,23/24,' /etc/network/interfaces; ifreload -a
    ${expectVotes('PMX3', 1)}
    ${editCorosync('s/0.13$/0.23/')}
    PMX1# systemctl restart corosync
    PMX2# systemctl restart corosync
    PMX3# scp PMX1:/etc/corosync/corosync.conf /etc/corosync/; systemctl restart corosync
    ${expectVotes('PMX3', 3)}
    PMX1# qm create 100; qm migrate 100 PMX3
    => ssh: connect to host 192.0.2.13 port 22: No route to host
    PMX3# sed -i 's/2.13/2.23/' /etc/hosts
    PMX1# qm migrate 100 PMX3
    => No route to host
    PMX3# systemctl restart pve-cluster
    PMX1# qm migrate 100 PMX3
    => (192.0.2.23)
    => migration finished successfully`);
});

test.each(['s/^192.0.2.12/127.0.1.1/', '/PMX2/d'])(
  '/etc/pve is empty after the edit %s of /etc/hosts',
  (sed) => {
    openShell('pair').play(`
    PMX2# cp /etc/hosts hosts; sed -i '${sed}' /etc/hosts; reboot
    @ advance 4m
    PMX2# qm list
    => ipcc_send_rec[3] failed: Connection refused
    => Unable to load access control list: Connection refused
    PMX2# hostname -i; journalctl -b -u pve-cluster
    => Unable to resolve node name 'PMX2' to a non-loopback IP address
    !> 192.0.2.12
    PMX2# touch /etc/pve/storage.cfg; cp hosts /etc/hosts; systemctl start pve-cluster
    => Job for pve-cluster.service failed
    PMX2# journalctl -b -u pve-cluster
    => fuse: mountpoint is not empty
    PMX2# rm /etc/pve/storage.cfg; systemctl start pve-cluster
    ${expectVotes('PMX2', 2)}`);
  },
);

test('a removed node lingers and cannot rejoin until it is separated', () => {
  openShell('trio').play(`
    PMX1# qm create 100
    @ fault power-off PMX2
    @ advance 30s
    PMX1# pvecm delnode PMX2; ls /etc/pve/nodes
    => PMX2
    PMX1# rm -r /etc/pve/nodes/PMX2
    @ fault power-on PMX2
    @ advance 3m
    ${JOIN}
    => corosync is already running
    PMX2# systemctl stop pve-cluster corosync; pmxcfs -l; rm -r /etc/pve/corosync.conf /etc/corosync/*
    PMX2# killall pmxcfs; systemctl start pve-cluster
    ${JOIN}
    => this host already contains virtual guests
    PMX2# rm -r /etc/pve/nodes/PMX1 /etc/pve/nodes/PMX3
    ${JOIN}
    PMX2# yes
    PMX1# qm migrate 100 PMX2
    => migration finished successfully`);
});

test('a node with guests cannot join', () => {
  openShell('empty-pair').play(`
    PMX1# pvecm create lab --link0 10.10.10.11 --link1 10.10.20.11
    PMX2# qm create 100 --name web
    ${JOIN}
    => this host already contains virtual guests
    PMX2# vzdump 100; qm destroy 100
    ${JOIN}
    PMX2# yes
    => successfully added node
    PMX2# qmrestore /var/lib/vz/dump/*.vma 100; qm list
    => web`);
});

test('replication and HA migration fail at SSH', () => {
  openShell('pair-qdevice').play(`
    ${REPLICATED_VM}
    PMX1# ha-manager add vm:100; echo > /etc/pve/priv/authorized_keys; sleep 60
    PMX1# pvesr run --id 100-0 --verbose
    => root@192.0.2.12: Permission denied (publickey,password).
    PMX1# ha-manager migrate vm:100 PMX2; sleep 90; ha-manager status
    => vm:100 (PMX1, started)
    PMX1# pvecm updatecerts; pvesr run --id 100-0; pvesr status
    => OK
    PMX1# ha-manager migrate vm:100 PMX2; sleep 110; ha-manager status
    => vm:100 (PMX2, started)`);
});
