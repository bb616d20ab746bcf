/**
 * A typical saved run, used as the compressor's dictionary. Existing links are decoded with exactly this text, so
 * never change it: a new dictionary needs a new format number.
 */
import type { Fault } from '#simulator/hardware/types.ts';
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';

const TYPED = `
apt install corosync-qdevice
apt install corosync-qnetd
cat /etc/pve/corosync.conf
cat /etc/pve/storage.cfg
ceph -s
ceph health detail
ceph osd pool ls detail
ceph osd tree
corosync-cfgtool -s
corosync-cfgtool -n
corosync-quorumtool -s
corosync-qdevice-tool -s
cp /root/a /tank/data/b; rm /tank/data/a
dd if=/dev/urandom of=/tank/data/a bs=1M count=400 seek=20 conv=notrunc
df -h
dmesg | tail
echo one > /root/note.txt
exit
explain
for i in $(seq 100); do echo $i | tee -a /tank/data/log >> /root/log; sleep 1; done
free -h | grep -E "Mem|Swap" | awk '{ print $1, $2 }'
ha-manager add vm:100 --state started
ha-manager add ct:101 --state started
ha-manager config
ha-manager crm-command node-maintenance enable PMX1
ha-manager migrate vm:100 PMX2
ha-manager remove vm:100
ha-manager rules add node-affinity prefer --resources vm:100,ct:101 --nodes PMX1:2,PMX2:1
ha-manager set vm:100 --failback 0
ha-manager status
help
hostname
ip a
journalctl -fu pve-ha-crm
journalctl -u corosync -n 20 --no-pager
journalctl -u pve-ha-lrm -n 20 --no-pager
ls -l /etc/pve/nodes
lsblk
man pvecm
nano /etc/pve/corosync.conf
pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname test --rootfs vmdata:8 --memory 512 --unprivileged 1 --net0 name=eth0,bridge=vmbr0,ip=dhcp
pct exec 101 -- tail -n 3 /root/heartbeat
pct list
pct migrate 101 PMX2 --restart
pct start 101
pct stop 101
ping -c3 10.10.10.12
poweroff
pveam list local
pveceph init --network 10.10.20.0/24
pveceph mon create
pveceph osd create /dev/nvme0n1
pveceph pool create vm_nvme --size 3 --min_size 2
pveceph status
pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12
pvecm create pve-cluster --link0 10.10.10.11 --link1 10.10.20.11
pvecm delnode PMX2
pvecm expected 1
pvecm nodes
pvecm qdevice remove
pvecm qdevice setup 192.0.2.20
pvecm status
pvesh get /cluster/resources --type vm --output-format json
pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1 --nodes PMX1,PMX2
pvesm status
pvesr create-local-job 100-0 PMX2 --schedule '*/5'
pvesr disable 100-0
pvesr enable 100-0
pvesr list
pvesr schedule-now 100-0
pvesr status
pveversion -v
qm config 100
qm create 100 --name web --memory 4096 --cores 2 --ostype l26 --scsihw virtio-scsi-single --scsi0 vmdata:32,discard=on,iothread=1 --net0 virtio,bridge=vmbr0
qm list
qm migrate 100 PMX2 --online --with-local-disks
qm shutdown 100
qm start 100
qm status 100
qm stop 100
qm unlock 100
reboot
ssh root@192.0.2.20
sha256sum /tank/data/a
sleep 20; pvecm status
smartctl -a /dev/sda
sync
systemctl restart pve-cluster
systemctl start corosync
systemctl status corosync-qdevice
systemctl stop corosync-qnetd
timedatectl
touch /etc/pve/test
watch pvecm status
zfs create -V 1G -o volblocksize=16k tank/disk
zfs create tank/data
zfs destroy -r tank/data@one
zfs get compressratio,compression,used,available,refreservation,volblocksize tank
zfs list -o space -r tank
zfs list -t snapshot -o name,used,creation
zfs send -i @one tank/data@two | zfs recv -F tank/copy
zfs set compression=zstd tank/data
zfs set quota=10G tank
zfs set reservation=none tank
zfs snapshot tank/vm-100-disk-0@one
zpool add tank mirror sdc sdd
zpool attach tank raidz1-0 sde
zpool clear tank
zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
zpool create tank raidz2 sda sdb sdc sdd sde sdf
zpool destroy tank
zpool events
zpool export tank
zpool get all tank
zpool import
zpool iostat -v
zpool list -v
zpool offline tank sda
zpool online tank sda
zpool remove tank mirror-1
zpool replace tank sda sdb
zpool scrub -w tank
zpool status -v tank
`
  .trim()
  .split('\n');

const FAULTS: readonly Fault[] = [
  { kind: 'power-off', host: 'PMX1' },
  { kind: 'power-on', host: 'PMX2' },
  { kind: 'unplug', host: 'PMX1', nic: 'eno2' },
  { kind: 'plug', host: 'PMX2', nic: 'eno3' },
  { kind: 'cut-path', from: 'PMX1', to: 'PMX2', network: 'corosync0' },
  { kind: 'restore-path', from: 'PMX2', to: 'zeuge', network: 'lan' },
  { kind: 'switch-off', switch: 'corosync0' },
  { kind: 'switch-on', switch: 'corosync1' },
  { kind: 'pull-disk', host: 'PMX1', disk: 'sda' },
  { kind: 'plug-disk', host: 'PMX2', disk: 'nvme0n1' },
  { kind: 'kill-unit', host: 'PMX1', unit: 'corosync' },
  { kind: 'disk-errors', host: 'PMX2', disk: 'sdb', readPercent: 100, writePercent: 100 },
  { kind: 'corrupt-disk', host: 'PMX1', disk: 'sdc', fromMib: 20, mib: 400 },
  { kind: 'latency', network: 'corosync1', ms: 2000 },
  { kind: 'partition', groups: [['PMX1'], ['PMX2', 'zeuge']] },
  { kind: 'heal' },
  { kind: 'feed-off', feed: 'ups' },
  { kind: 'feed-on', feed: 'ups' },
];

const LOGINS: readonly Input[] = ['PMX1', 'PMX2', 'PMX3', 'zeuge'].flatMap((host) => [
  { kind: 'shell.open', session: host, host, lang: 'de' },
  { kind: 'shell.resize', session: host, columns: 110, rows: 24 },
]);

const inputs: readonly Input[] = [
  ...LOGINS,
  ...TYPED.map((text, at) => ({ kind: 'shell.line', session: `PMX${1 + (at % 2)}`, text }) as const),
  ...FAULTS.map((fault) => ({ kind: 'hardware.fault', fault }) as const),
];

/**
 * The journal of the dictionary run. Its times are typical: up to a minute between inputs, in the page clock's steps
 * of 50 ms.
 */
export const knownEntries: readonly JournalEntry[] = inputs.map((input, at) => ({
  atMs: at * 30_000 + ((at * 7919) % 590) * 50,
  input,
}));
