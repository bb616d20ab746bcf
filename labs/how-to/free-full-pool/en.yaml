title: Free a full pool
intro: The pool `tank` on PMX1 is almost full, although a large import file has been deleted. VM 100 and the file `/tank/archive/records.tar` are still needed.
steps:
  check:
    title: Find what uses the space
    task: Find out with `zfs list` what occupies `tank` on PMX1.
    hints:
      - "`USEDSNAP` is held by snapshots, `USEDDS` by current data, and `USEDREFRESERV` or `RESERV` by a reservation."
      - "On PMX1: `zfs list -r -o name,avail,usedsnap,usedds,usedrefreserv,reservation tank`, then `zfs list -t snapshot -o name,used tank/archive`"
    questions:
      largest:
        question: What takes up the most space?
        options:
          files: The files in `tank/archive`
          snapshot: A snapshot
          reservation: A reservation
        why: "`tank/import` is empty, but reserves most of the pool. Besides, a snapshot still holds the deleted file."
  snapshot:
    title: Delete the snapshot
    task: Nobody needs `tank/archive@before-cleanup` any more. Delete it with `zfs destroy`, after a dry run with `-nv`.
    warnings:
      records: "`records.tar` is gone, and it was still needed. Reset the step."
      guest: VM 100 no longer runs. Start it, or reset the step.
    hints:
      - "On PMX1: `zfs destroy -nv tank/archive@before-cleanup`, then `zfs destroy tank/archive@before-cleanup`"
    done: Only now are the blocks of the deleted file free.
  reservation:
    title: Release the reservation
    task: The empty dataset `tank/import` still reserves space. Set its `refreservation` to `none`.
    warnings:
      records: "`records.tar` is gone, and it was still needed. Reset the step."
      guest: VM 100 no longer runs. Start it, or reset the step.
    hints:
      - "On PMX1: `zfs set refreservation=none tank/import`, then `zfs list -o name,used,avail tank`"
    done: The pool has room again, the VM runs, and `records.tar` is still there.
names:
  node:
    label: Node of the pool
    hint: As in the tree of the web interface
  pool:
    label: Pool
    hint: Under Disks → ZFS; `rpool` for the system
  owner:
    label: Dataset of the snapshot
    hint: One with a large `USEDSNAP` in the first list
  snapshot:
    label: Snapshot
    hint: The part after the @
  last:
    label: Last snapshot of the range
    hint: The part after the @, further down the list
  guest:
    label: Guest ID
    hint: The first number in the disk’s name
  paused:
    label: ID of the paused VM
  reserved:
    label: Dataset with a reservation
    hint: From the second list under “Checks”
  file:
    label: File to delete
    hint: Its whole path in the list above
  logFile:
    label: Log to empty
    hint: Its whole path in the list above
  folder:
    label: Dataset with files
    hint: From the first list under “Checks”
variants:
  guest-snapshot: { label: A guest’s own snapshot }
  no-space: { label: A completely full pool }
  halted-vm: { label: A VM in the state io-error }
  replica: { label: A snapshot on a replica }
  leftover: { label: The snapshot of a deleted replication job }
  leftover-beside-job: { label: One of two replication jobs deleted }
  disabled-job: { label: The snapshot of an existing replication job }
  rescued-original: { label: An original rescued after a failover }
  zfs-root: { label: 'A full rpool, with HA' }
  system-disk: { label: 'A system disk full of ISO images' }
  only-snapshot: { label: 'A full rpool in which only a snapshot can go' }
  system-log: { label: 'A system disk full of logs' }
  data-files: { label: 'A data pool full of files' }
  files-and-reservation: { label: 'Files and a reservation, but no snapshot' }
  snapshots-needed: { label: Snapshots that are still needed }
  shared-snapshots: { label: Data held by two snapshots together }
  shared-guest-snapshots: { label: Data held by two snapshots of a guest }
  range-with-replication: { label: A range that includes a replication snapshot }
  plain-reservation: { label: A dataset with a plain reservation }
  zfs-root-log: { label: An rpool full of logs }
  zfs-root-files: { label: 'Backups in a dataset of rpool' }
  system-disk-overlooked: { label: 'A full system disk that was taken for a data pool' }
