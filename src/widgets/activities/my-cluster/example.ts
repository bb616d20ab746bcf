/** Both nodes of the example have the same boot pool. */
const BOOT_POOL_STATUS = `  pool: rpool
 state: ONLINE
config:

	NAME           STATE     READ WRITE CKSUM
	rpool          ONLINE       0     0     0
	  mirror-0     ONLINE       0     0     0
	    nvme0n1p3  ONLINE       0     0     0
	    nvme1n1p3  ONLINE       0     0     0

errors: No known data errors`;
const BOOT_POOL_LIST = `rpool           444G  8.88G   435G        -         -     1%     2%  1.00x    ONLINE  -
  mirror-0      444G  8.88G   435G        -         -     1%  2.00%      -    ONLINE
    nvme0n1p3   446G      -      -        -         -      -      -      -    ONLINE
    nvme1n1p3   446G      -      -        -         -      -      -      -    ONLINE`;

/**
 * Example input for "My cluster": the output of `COLLECT_COMMAND` on a made-up cluster. Its weak points: VM `mail`
 * has no replica, a single disk was added to the pool on node `atlas`, VM `files` depends on one NAS, container
 * `wiki` has no backup, and Corosync has one link.
 */
export const EXAMPLE = `==== Quorate: start ====
root@atlas:~# pvecm status
Cluster information
-------------------
Name:             office
Config Version:   3
Transport:        knet
Secure auth:      on

Quorum information
------------------
Date:             Mon Mar  2 09:00:08 2026
Quorum provider:  corosync_votequorum
Nodes:            2
Node ID:          0x00000001
Ring ID:          1.2c
Quorate:          Yes

Votequorum information
----------------------
Expected votes:   3
Highest expected: 3
Total votes:      3
Quorum:           2
Flags:            Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
0x00000001          1    A,V,NMW 192.0.2.41 (local)
0x00000002          1    A,V,NMW 192.0.2.42
0x00000000          1            Qdevice
root@atlas:~# ha-manager status
quorum OK
master boreas (active, Mon Mar  2 09:00:04 2026)
lrm atlas (active, Mon Mar  2 09:00:01 2026)
lrm boreas (active, Mon Mar  2 09:00:07 2026)
service ct:101 (atlas, started)
service vm:100 (atlas, started)
service vm:102 (boreas, started)
service vm:103 (boreas, started)
root@atlas:~# cat /etc/pve/corosync.conf
nodelist {
  node {
    name: atlas
    nodeid: 1
    quorum_votes: 1
    ring0_addr: 192.0.2.41
  }
  node {
    name: boreas
    nodeid: 2
    quorum_votes: 1
    ring0_addr: 192.0.2.42
  }
}
quorum {
  device {
    model: net
    net {
      algorithm: ffsplit
      host: 192.0.2.49
    }
    votes: 1
  }
  provider: corosync_votequorum
}
totem {
  cluster_name: office
  interface {
  }
}
root@atlas:~# cat /etc/pve/storage.cfg
dir: local
	path /var/lib/vz
	content iso,vztmpl
zfspool: vmdata
	pool tank
	content images,rootdir
nfs: nas
	path /mnt/pve/nas
	server 192.0.2.60
	content images
pbs: vault
	server 192.0.2.70
	content backup
root@atlas:~# cat /etc/pve/replication.cfg
local: 100-0
	target boreas
	schedule */5
	source atlas
local: 101-0
	target boreas
	source atlas
root@atlas:~# cat /etc/pve/jobs.cfg
vzdump: backup-nightly
	schedule 21:00
	enabled 1
	storage vault
	vmid 100,102,103
root@atlas:~# cat /etc/pve/ha/resources.cfg
vm: 100
	state started
ct: 101
	state started
vm: 102
	state started
vm: 103
	state started
root@atlas:~# cat /etc/pve/ha/groups.cfg
root@atlas:~# cat /etc/pve/ha/rules.cfg
root@atlas:~# cat /etc/pve/vzdump.cron
root@atlas:~# cat /etc/pve/datacenter.cfg
root@atlas:~# grep -H . /etc/pve/nodes/*/{qemu-server,lxc}/*.conf
/etc/pve/nodes/atlas/qemu-server/100.conf:memory: 16384
/etc/pve/nodes/atlas/qemu-server/100.conf:name: erp
/etc/pve/nodes/atlas/qemu-server/100.conf:net0: virtio=BC:24:11:00:01:00,bridge=vmbr0
/etc/pve/nodes/atlas/qemu-server/100.conf:scsi0: vmdata:vm-100-disk-0,size=200G
/etc/pve/nodes/boreas/qemu-server/102.conf:memory: 8192
/etc/pve/nodes/boreas/qemu-server/102.conf:name: mail
/etc/pve/nodes/boreas/qemu-server/102.conf:net0: virtio=BC:24:11:00:01:02,bridge=vmbr0
/etc/pve/nodes/boreas/qemu-server/102.conf:scsi0: vmdata:vm-102-disk-0,size=500G
/etc/pve/nodes/boreas/qemu-server/103.conf:memory: 4096
/etc/pve/nodes/boreas/qemu-server/103.conf:name: files
/etc/pve/nodes/boreas/qemu-server/103.conf:net0: virtio=BC:24:11:00:01:03,bridge=vmbr0
/etc/pve/nodes/boreas/qemu-server/103.conf:scsi0: nas:103/vm-103-disk-0.qcow2,size=900G
/etc/pve/nodes/atlas/lxc/101.conf:hostname: wiki
/etc/pve/nodes/atlas/lxc/101.conf:memory: 2048
/etc/pve/nodes/atlas/lxc/101.conf:net0: name=eth0,bridge=vmbr0,ip=dhcp,type=veth
/etc/pve/nodes/atlas/lxc/101.conf:rootfs: vmdata:subvol-101-disk-0,size=8G
root@atlas:~# pvesh get /cluster/resources --output-format json
[{"hastate":"started","id":"qemu/100","maxdisk":214748364800,"maxmem":17179869184,"mem":12884901888,"name":"erp","node":"atlas","status":"running","template":0,"type":"qemu","vmid":100},{"hastate":"started","id":"lxc/101","maxdisk":8589934592,"maxmem":2147483648,"mem":1610612736,"name":"wiki","node":"atlas","status":"running","template":0,"type":"lxc","vmid":101},{"hastate":"started","id":"qemu/102","maxdisk":536870912000,"maxmem":8589934592,"mem":6442450944,"name":"mail","node":"boreas","status":"running","template":0,"type":"qemu","vmid":102},{"hastate":"started","id":"qemu/103","maxdisk":966367641600,"maxmem":4294967296,"mem":3221225472,"name":"files","node":"boreas","status":"running","template":0,"type":"qemu","vmid":103},{"id":"node/atlas","maxmem":68719476736,"mem":25769803776,"node":"atlas","status":"online","type":"node"},{"id":"node/boreas","maxmem":68719476736,"mem":20401094656,"node":"boreas","status":"online","type":"node"}]
root@atlas:~# pveversion
pve-manager/9.0.10/deb1ca707ec72a89 (running kernel: 6.14.11-2-pve)
root@atlas:~# date
Mon Mar  2 09:00:12 CET 2026
root@atlas:~# free -m
               total        used        free      shared  buff/cache   available
Mem:           65536       24576       39936          64        1024       40960
Swap:              0           0           0
root@atlas:~# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 erp                  running    16384            200.00 2114
root@atlas:~# pct list
VMID       Status     Lock         Name
101        running                 wiki
root@atlas:~# pvesr status
JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
100-0      Yes        local/boreas          2026-03-02_09:00:01  2026-03-02_09:05:00   3.118204          0 OK
101-0      Yes        local/boreas          2026-03-02_09:00:04  2026-03-02_09:15:00   2.403311          0 OK
root@atlas:~# pvesm status
Name          Type     Status           Total            Used       Available        %
local          dir     active       450000000         9000000       441000000    2.00%
nas            nfs     active      4000000000      1000000000      3000000000   25.00%
vault          pbs     active      8000000000      2400000000      5600000000   30.00%
vmdata     zfspool     active      7500000000       750000000      6750000000   10.00%
root@atlas:~# zpool status
${BOOT_POOL_STATUS}

  pool: tank
 state: ONLINE
config:

	NAME        STATE     READ WRITE CKSUM
	tank        ONLINE       0     0     0
	  mirror-0  ONLINE       0     0     0
	    sda     ONLINE       0     0     0
	    sdb     ONLINE       0     0     0
	  sdc       ONLINE       0     0     0

errors: No known data errors
root@atlas:~# zpool list -v
NAME            SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT
${BOOT_POOL_LIST}
tank           7.25T   742G  6.53T        -         -     6%    10%  1.00x    ONLINE  -
  mirror-0     3.62T   556G  3.08T        -         -     9%  15.0%      -    ONLINE
    sda        3.64T      -      -        -         -      -      -      -    ONLINE
    sdb        3.64T      -      -        -         -      -      -      -    ONLINE
  sdc          3.64T   186G  3.44T        -         -     3%  5.00%      -    ONLINE
root@atlas:~# cat /etc/network/interfaces
auto lo
iface lo inet loopback
iface eno1 inet manual
iface eno2 inet manual
auto vmbr0
iface vmbr0 inet static
	address 192.0.2.41/24
	gateway 192.0.2.1
	bridge-ports eno1
root@boreas:~# pveversion
pve-manager/9.0.10/deb1ca707ec72a89 (running kernel: 6.14.11-2-pve)
root@boreas:~# date
Mon Mar  2 09:00:12 CET 2026
root@boreas:~# free -m
               total        used        free      shared  buff/cache   available
Mem:           65536       19456       45056          64        1024       46080
Swap:              0           0           0
root@boreas:~# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       102 mail                 running    8192             500.00 1980
       103 files                running    4096             900.00 2051
root@boreas:~# pct list
root@boreas:~# pvesr status
JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
root@boreas:~# pvesm status
Name          Type     Status           Total            Used       Available        %
local          dir     active       450000000         9000000       441000000    2.00%
nas            nfs     active      4000000000      1000000000      3000000000   25.00%
vault          pbs     active      8000000000      2400000000      5600000000   30.00%
vmdata     zfspool     active      3750000000       750000000      3000000000   20.00%
root@boreas:~# zpool status
${BOOT_POOL_STATUS}

  pool: tank
 state: ONLINE
config:

	NAME        STATE     READ WRITE CKSUM
	tank        ONLINE       0     0     0
	  mirror-0  ONLINE       0     0     0
	    sda     ONLINE       0     0     0
	    sdb     ONLINE       0     0     0

errors: No known data errors
root@boreas:~# zpool list -v
NAME            SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT
${BOOT_POOL_LIST}
tank           3.62T   742G  2.90T        -         -     9%    20%  1.00x    ONLINE  -
  mirror-0     3.62T   742G  2.90T        -         -     9%  20.0%      -    ONLINE
    sda        3.64T      -      -        -         -      -      -      -    ONLINE
    sdb        3.64T      -      -        -         -      -      -      -    ONLINE
root@boreas:~# cat /etc/network/interfaces
auto lo
iface lo inet loopback
iface eno1 inet manual
iface eno2 inet manual
auto vmbr0
iface vmbr0 inet static
	address 192.0.2.42/24
	gateway 192.0.2.1
	bridge-ports eno1
==== Quorate: end ====
`;
