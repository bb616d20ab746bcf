/** A made-up, shortened `pvereport` output. It includes misleading lines that the parser must ignore. */
export const REPORT = `Process hostname...OK

==== general system info ====

# hostname
alpha

# pveversion --verbose
ceph: 18.2.2-pve1
corosync: 3.1.7-pve3

# lscpu
Flags:               fpu vme de pse

# pvesh get /cluster/resources --type node --output-format=yaml
---
- cpu: 0.01
  node: alpha
  type: node

==== info about storage ====

# cat /etc/pve/storage.cfg
zfspool: local-zfs
\tpool rpool/data
\tcontent images,rootdir

linstor: fast
\tcontent images

# pvesm status
Name             Type     Status           Total            Used       Available        %
local-zfs     zfspool     active       900000000       100000000       800000000   11.11%

==== info about virtual guests ====

# qm list
      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
       100 VM 100               running    4096              32.00 1234
# output '/etc/pve/qemu-server/*.conf' file(s)
# cat /etc/pve/qemu-server/100.conf
#dir%3A secret
#qm list is mentioned here
boot: order=scsi0
ide2: local:iso/debian.iso,media=cdrom
scsi0: local-zfs:vm-100-disk-0,size=32G

[before]
scsi0: fast:vm-100-disk-0,size=16G

# pct list
VMID       Status     Lock         Name
200        running    backup       proxy
201        stopped                 backup

==== info about network ====

# cat /etc/network/interfaces
iface bond0 inet manual
\tbond-slaves eno1 eno2

==== info about cluster ====

# pvecm nodes

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
         1          1    A,V,NMW alpha (local)
         2          1         NR beta
         0          0            Qdevice (votes 1)

# pvecm status
Expected votes:   3
Total votes:      2
Flags:            Quorate Qdevice

Membership information
----------------------
    Nodeid      Votes    Qdevice Name
0x00000001          1    A,V,NMW fd00::1%32567 (local)
0x00000002          1         NR fd00::2

# cat /etc/pve/jobs.cfg
vzdump: backup-1
\tschedule 21:00

# zpool status
  pool: rpool
 state: DEGRADED
config:

\tNAME                     STATE     READ WRITE CKSUM
\trpool                    DEGRADED     0     0     0
\t  mirror-0               DEGRADED     0     0     0
\t    sda3                 ONLINE       0     0     0
\t    1234567890123456789  UNAVAIL      0     0     0  was /dev/sdb3

# zpool list -v
NAME                      SIZE  ALLOC   FREE  EXPANDSZ   FRAG    CAP  DEDUP  HEALTH  ALTROOT
rpool                     928G   800G   128G         -     9%    86%  1.00x  DEGRADED  -
  mirror                  928G   800G   128G         -     9%    86%
    sda3                     -      -      -         -      -      -
    1234567890123456789      -      -      -         -      -      -

# zfs list
NAME    USED  AVAIL  REFER  MOUNTPOINT
rpool   800G   100G    96K  /rpool
`;
