/** Shared script fragments for the tests of administration procedures: storage, a VM, replication and migration. */

export const STORAGE = `PMX1# zpool create -o ashift=12 tank mirror nvme0n1 nvme1n1
  PMX2# zpool create -o ashift=12 tank mirror nvme0n1 nvme1n1
  PMX1# pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1`;

export const VM = `${STORAGE}
  PMX1# qm create 100 --memory 1024 --scsi0 vmdata:8 --net0 virtio,bridge=vmbr0`;

export const START = 'PMX1# qm start 100\n@ advance 1m';

export const SYNC = 'PMX1# pvesr run --id 100-0 --verbose';

export const SYNC_SUCCEEDS = `@ advance 2s\n${SYNC}\n=> successfully imported\n!> error`;

export const REPLICATE = `PMX1# pvesr create-local-job 100-0 PMX2\n${SYNC_SUCCEEDS}`;

export const FILL = 'PMX1# dd if=/dev/urandom of=/dev/zvol/tank/vm-100-disk-0 bs=1M count=2048';

export const MIGRATE = 'PMX1# qm migrate 100 PMX2 --online --with-local-disks';
