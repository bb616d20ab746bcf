/** Script fragments that the tests of damaged clusters share. */

/**
 * Returns script lines that edit corosync.conf as the admin guide does: edit a copy, raise its version, then rename
 * it.
 */
export function editCorosync(sed: string, version = 10): string {
  return `PMX1# cp /etc/pve/corosync.conf /etc/pve/corosync.conf.new
    PMX1# sed -i -e '${sed}' -e 's/config_version: .*/config_version: ${version}/' /etc/pve/corosync.conf.new
    PMX1# cp /etc/pve/corosync.conf /etc/pve/corosync.conf.bak
    PMX1# mv /etc/pve/corosync.conf.new /etc/pve/corosync.conf
    @ advance 20s`;
}

/** Returns script lines that wait 30 s and then assert the total votes seen by `host`. */
export function expectVotes(host: string, votes: number): string {
  return `@ advance 30s\n${host}# pvecm status\n=> Total votes:      ${votes}`;
}

export const JOIN = `PMX2# pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12
  PMX2# proxmox`;

export const REPLICATED_VM = `PMX1# zpool create tank mirror nvme0n1 nvme1n1
  PMX2# zpool create tank mirror nvme0n1 nvme1n1
  PMX1# pvesm add zfspool vmdata --pool tank
  PMX1# qm create 100 --scsi0 vmdata:1 --net0 virtio,bridge=vmbr0
  PMX1# pvesr create-local-job 100-0 PMX2
  PMX1# pvesr run --id 100-0 --verbose
  => end replication job`;
