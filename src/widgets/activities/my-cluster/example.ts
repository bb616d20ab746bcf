/** A made-up cluster with several of the weak points that the report names. */
export const EXAMPLE = `root@atlas:~# cat /etc/pve/corosync.conf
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
}

root@atlas:~# ha-manager status
quorum OK
master boreas (active, Mon Mar  2 09:00:04 2026)
lrm atlas (active, Mon Mar  2 09:00:01 2026)
lrm boreas (active, Mon Mar  2 09:00:07 2026)
service vm:100 (atlas, started)
service ct:101 (atlas, started)
service vm:102 (boreas, started)
service vm:103 (boreas, started)

root@atlas:~# zpool list -v
NAME         SIZE  ALLOC   FREE  CKPOINT  EXPANDSZ   FRAG    CAP  DEDUP    HEALTH  ALTROOT
tank        7.25T  6.23T  1.02T        -         -    31%    86%  1.00x    ONLINE  -
  mirror-0  3.62T  3.41T   215G        -         -    38%  94.2%      -    ONLINE
    sda     3.64T      -      -        -         -      -      -      -    ONLINE
    sdb     3.64T      -      -        -         -      -      -      -    ONLINE
  sdc       3.64T  2.82T   819G        -         -    24%  77.9%      -    ONLINE

root@atlas:~# cat /etc/pve/storage.cfg
zfspool: vmdata
	pool tank
	content images,rootdir

nfs: nas
	export /export/pve
	server 192.0.2.60
	content images,backup

root@atlas:~# cat /etc/pve/replication.cfg
local: 100-0
	target boreas
	schedule */5
	source atlas

local: 101-0
	target boreas
	source atlas

root@atlas:~# grep -E '^(name|hostname|scsi0|rootfs):' /etc/pve/nodes/*/*/*.conf
/etc/pve/nodes/atlas/lxc/101.conf:hostname: wiki
/etc/pve/nodes/atlas/lxc/101.conf:rootfs: vmdata:subvol-101-disk-0,size=8G
/etc/pve/nodes/atlas/qemu-server/100.conf:name: erp
/etc/pve/nodes/atlas/qemu-server/100.conf:scsi0: vmdata:vm-100-disk-0,size=200G
/etc/pve/nodes/boreas/qemu-server/102.conf:name: mail
/etc/pve/nodes/boreas/qemu-server/102.conf:scsi0: vmdata:vm-102-disk-0,size=500G
/etc/pve/nodes/boreas/qemu-server/103.conf:name: files
/etc/pve/nodes/boreas/qemu-server/103.conf:scsi0: nas:103/vm-103-disk-0.qcow2,size=900G
`;
