title: Back up and restore a guest
intro: An upgrade inside VM 100 on PMX2 has gone wrong. The VM has had the tag `upgraded` since then, and the storage `local` holds a backup from before.
steps:
  backup:
    title: Back up the present state
    task: A restore overwrites the disk, so back up VM 100 to `local` with `vzdump` first. Keep both backups.
    hints:
      - "On PMX2: `vzdump 100 --storage local --mode snapshot --compress zstd --prune-backups keep-all=1`, then `pvesm list local --content backup --vmid 100`"
    done: There are two backups now. In snapshot mode, a VM keeps running while it is backed up.
  stop:
    title: Shut down the VM
    task: Shut down VM 100. A running VM cannot be overwritten.
    hints:
      - "On PMX2: `qm shutdown 100`, then `qm status 100`"
    done: The VM is off. For an HA resource, HA carries out the shutdown and leaves the VM stopped.
  restore:
    title: Restore the older backup
    task: Restore the older of the two backups over VM 100 with `qmrestore`. `pvesm list local` shows their names.
    hints:
      - The name contains the time of the backup. Overwriting a VM needs `--force`.
      - "On PMX2: `qmrestore {archive} 100 --storage vmdata --force`"
    done: The disk and the configuration are as they were before the upgrade.
  start:
    title: Start the VM
    task: Start VM 100 and wait until it responds.
    hints:
      - "On PMX2: `qm start 100`, then `qm status 100`"
    done: The restored VM lacks what it wrote between the two backups. Only the newer backup can bring that back.
names:
  guest: { label: Guest ID }
  node:
    label: Running node
    hint: Where the guest is or will run
  backups:
    label: Backup storage
    hint: Name in the list of storages
  archive:
    label: Backup to restore
    hint: "`Volid` in the list of backups"
  storage:
    label: Storage for the disks
    hint: Name in the list of storages
  lost:
    label: Failed node
    hint: The node below which the tree shows the guest
  job:
    label: Replication job
    hint: Guest and Job, joined by a hyphen
  copy:
    label: ID of the copy
    hint: One that no guest has
variants:
  copy: { label: copy under a new ID }
  container-copy: { label: copy of a container }
  power-unknown: { label: node that may still be running }
  deleted: { label: deleted guest (as of its backup) }
  keep-last: { label: storage that keeps one backup }
  failed-backup: { label: failed backup with an intact replica }
  lost-node: { label: lost node }
  lost-node-ha: { label: lost node with HA }
  other-node: { label: guest on another node }
  excluded-volume: { label: volume without backup }
  locked: { label: locked guest }
  backup-only: { label: 'backup without a restore' }
  pair-qdevice: { label: 'restore on 2 nodes with QDevice' }
  failed-over: { label: 'original not yet rescued' }
  lost-container: { label: 'container of a lost node' }
  ceph: { label: 'Ceph' }
  node-away: { label: 'A guest that is left on its node while that is away' }
