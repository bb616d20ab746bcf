title: Start a guest from its replica
intro: PMX1 has lost power and will not be back today. Its VM 100 was replicated to PMX2, but HA does not manage it.
steps:
  check:
    title: Check the replica
    task: On PMX2, check that the cluster has quorum and that HA does not manage the VM. Then look for the replica’s snapshot with `zfs list -t snapshot`.
    hints:
      - "On PMX2: `pvecm status`, `ha-manager config`, then `zfs list -t snapshot -o name,creation`"
    questions:
      state:
        question: Which data will the VM start with?
        options:
          failure: That of the moment of the failure
          snapshot: That of the last replication
          backup: That of the last backup
        why: Everything written after the snapshot exists only on PMX1.
  move:
    title: Move the configuration
    task: On PMX2, move `100.conf` from `/etc/pve/nodes/PMX1/qemu-server/` to `/etc/pve/nodes/PMX2/qemu-server/`.
    warnings:
      off: PMX1 must stay off, or the VM could run twice. Reset the step.
    hints:
      - Use `mv`. A guest’s configuration can exist only once, so `cp` fails.
      - "On PMX2: `mv /etc/pve/nodes/PMX1/qemu-server/100.conf /etc/pve/nodes/PMX2/qemu-server/`"
    done: The VM now belongs to PMX2.
  start:
    title: Pause replication and start
    task: Disable every replication job of the VM, here only 100-0, so that none overwrites the newer data on PMX1 when that node returns. Then start VM 100.
    warnings:
      off: PMX1 must stay off, or the VM could run twice. Reset the step.
    hints:
      - "On PMX2: `pvesr disable 100-0`, `qm start 100`, then `qm status 100`"
    done: The VM runs from its replica. Enable the job again once PMX1 is back and you have rescued what you need from it.
names:
  failed:
    label: Failed node
    hint: Marked red in the resource tree
  replica:
    label: Node with the replica
    hint: The target under Datacenter → Replication
  guest:
    label: Guest ID
    hint: The number before its name in the resource tree
  job:
    label: Replication job
    hint: JobID in the list of jobs, one after the other
  spare:
    label: Disk to detach
    hint: Before the first colon in the guest’s configuration. Never the system disk, which is usually scsi0
  unused:
    label: Number of the unused disk
    hint: The number after “unused” in the line that names the detached disk
variants:
  node-came-back: { label: 'A node that has come back in the meantime' }
  node-came-back-cut-off: { label: 'A node that has come back without its network' }
  node-runs: { label: 'A node that is still running' }
  with-ha: { label: 'A guest with HA' }
  skipped-disk: { label: 'A disk without a replica' }
  container-on-directory: { label: 'container on directory storage' }
  stale-replica: { label: 'disk that is no longer replicated' }
  ceph: { label: 'A guest on Ceph' }
  held-by-rule: { label: 'guest that HA cannot recover' }
  pair-qdevice: { label: '2 nodes with QDevice (no HA)' }
  trio-one-replica: { label: '3 nodes with one replica (no HA)' }
  trio-two-replicas: { label: '3 nodes with two replicas (no HA)' }
  no-ha: { label: 'cluster that never used HA' }
  during-backup: { label: 'failure during a backup' }
  lvm-thin: { label: 'volume on LVM-thin' }
  linked-clone: { label: 'linked clone without a replica' }
  cloud-init: { label: 'VM with cloud-init' }
  moved-to-lvm-thin: { label: 'disk moved to LVM-thin' }
  scratch-disk: { label: 'A scratch disk without a replica' }
  scratch-volume: { label: 'A container’s scratch volume without a replica' }
  node-outside: { label: 'A node that runs outside the cluster' }
