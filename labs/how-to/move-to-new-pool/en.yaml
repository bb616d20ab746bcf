title: Move to a new pool
intro: VM 100 runs from `tank`, a RAIDZ1, and is replicated to PMX2. It is to move to a mirror while it runs. Each node has two empty disks, `nvme-A` and `nvme-B`.
steps:
  pools:
    title: Create the new pool
    task: On both nodes, create the pool `tank2` as a mirror of `nvme-A` and `nvme-B`. Add it once for the whole cluster, as the storage `vmdata2`.
    hints:
      - Replication needs the same pool name on both nodes.
      - "On PMX1 and on PMX2: `zpool create -o ashift=12 tank2 mirror nvme-A nvme-B`. Then on PMX1: `pvesm add zfspool vmdata2 --pool tank2 --content images,rootdir --sparse 1`"
    done: Both nodes have the new storage.
  ignore:
    title: Make HA ignore the VM
    task: Set the requested state of the HA resource `vm:100` to `ignored`.
    warnings:
      runs: The VM is to keep running, but `stopped` and `disabled` shut it down. Reset the step.
    hints:
      - "On PMX1: `ha-manager set vm:100 --state ignored`"
    done: The VM keeps running, and HA cannot send it to a node that lacks its new disk.
  move:
    title: Move the disk
    task: Move the disk `scsi0` of VM 100 to `vmdata2` with `qm disk move`, and keep the source.
    warnings:
      ignored: HA must ignore the VM until PMX2 has its new disk. Set its state to `ignored` again.
      source: The old disk is gone, although it was to stay until the new one is replicated. Reset the step.
      elsewhere: A copy of the disk is on `local`, which cannot be replicated. Reset the step.
    hints:
      - "On PMX1: `qm disk move 100 scsi0 vmdata2`"
    done: The VM writes to the mirror now. Its old copy is listed as `unused0`.
  copy:
    title: Replicate the new disk
    task: Run the replication job 100-0, and wait for it to end.
    warnings:
      ignored: HA must ignore the VM until PMX2 has its new disk. Set its state to `ignored` again.
    hints:
      - "On PMX1: `pvesr schedule-now 100-0`"
    done: PMX2 has a replica of the new disk.
  finish:
    title: Hand the VM back and delete the old disk
    task: Set the requested state of `vm:100` to `started`. Then remove the VM’s disk `unused0`.
    hints:
      - "On PMX1: `ha-manager set vm:100 --state started`, then `qm set 100 --delete unused0`"
    done: The VM can fail over again. The next replication also deletes the old replica on PMX2.
names:
  node:
    label: Node you are working on
    hint: Where the guest runs, or whose pool you rebuild
  other:
    label: Other node
    hint: Runs the guests meanwhile
  pool:
    label: Old pool
    hint: On the node’s page Disks → ZFS
  storage:
    label: Storage on the old pool
    hint: Under Datacenter → Storage
  backups:
    label: Backup storage
    hint: On another machine, never local
  newPool:
    label: New pool
    hint: A new name, the same on every node
  newStorage:
    label: New storage
    hint: A new name
  disk1:
    label: First disk of the new pool
    hint: Its name in /dev/disk/by-id on that node
  disk2:
    label: Second disk of the new pool
    hint: Its name in /dev/disk/by-id on that node
  dataset:
    label: Dataset of the storage
    hint: Its ZFS Pool under Datacenter → Storage
  guest:
    label: Guest ID
    hint: The number before its name in the resource tree
  drive:
    label: Disk to move
    hint: Its name before the colon in the configuration, one disk after the other
  cd:
    label: Cloud-init drive
    hint: Its name before the colon
  job:
    label: Replication job
    hint: Guest ID, hyphen and job number, one job after the other
  snapshot:
    label: Snapshot
    hint: One after the other, except “current”
  unused:
    label: Number of the unused disk
    hint: After “Unused Disk”, one after the other
variants:
  single-node: { label: A single node with spare bays }
  two-guests: { label: Guests on both nodes }
  snapshots: { label: 'A VM with snapshots, an EFI disk and a second disk' }
  tpm: { label: A VM with a TPM state }
  cloud-init: { label: A protected VM with cloud-init }
  efi-8-4: { label: A VM with an EFI disk on 8.4 }
  stopped: { label: A stopped guest }
  rebuild: { label: A pair without spare bays }
  rebuild-paused: { label: 'No bays, a pause after the first node' }
  rebuild-two-guests: { label: 'No bays, guests on both nodes' }
  rebuild-container: { label: 'No bays, a container' }
  rebuild-no-ha: { label: 'No bays, no HA' }
  rebuild-8-4: { label: 'No bays, on 8.4' }
  rebuild-failback: { label: 'No bays, an HA rule with failback' }
  rebuild-stopped: { label: 'No bays, a stopped guest' }
  rebuild-unused-disk: { label: 'No bays, an unused disk' }
  rebuild-dataset: { label: 'No bays, a storage on its own dataset' }
  other-dataset: { label: Another dataset on the pool }
  other-file: { label: Files on the pool }
  files-beside-disks: { label: Files in the storage’s dataset }
  encrypted: { label: An encrypted disk }
  unused-disk: { label: An unused disk }
  too-small: { label: A new pool that is too small }
  failing-job: { label: A disabled replication job }
  no-bays-alone: { label: A single node without spare bays }
  no-bays-trio: { label: 3 nodes without spare bays }
  only-copy: { label: 'No bays, a disk without a replica' }
  passthrough: { label: 'No bays, a passed-through device' }
