title: Unlock a guest
intro: VM 100 on PMX1 no longer starts. Someone tried to delete its snapshot `before-update` a few minutes ago.
steps:
  check:
    title: Find the lock
    task: Try to start VM 100 and read the error. Make sure that no task is still working on the VM.
    hints:
      - The error names the lock in brackets. The task list shows what failed and what is still running.
      - "On PMX1: `qm start 100`, `qm config 100`, `pvenode task list --source active` and `pvenode task list --errors --vmid 100`"
    questions:
      lock:
        question: Which lock does VM 100 have?
        options:
          backup: "`backup`"
          snapshot-delete: "`snapshot-delete`"
          migrate: "`migrate`"
        why: The task that was to delete the snapshot failed and left its lock behind.
  unlock:
    title: Remove the lock
    task: No task is running, so the lock is stale. Remove it with `qm unlock 100` on PMX1.
    hints:
      - "On PMX1: `qm unlock 100`"
    done: The configuration can be changed again. Unlocking does not remove the half-deleted snapshot from it.
  start:
    title: Clean up and start
    task: Remove the snapshot `before-update` from the configuration of VM 100, and start the VM. The snapshot is already gone from the disk, so `qm delsnapshot` needs `--force`.
    hints:
      - Without `--force`, the deletion fails again and leaves a new lock. Unlock the VM again in that case.
      - "On PMX1: `qm delsnapshot 100 before-update --force`, then `qm start 100`"
    done: The VM runs, and the cause of the lock is gone.
names:
  node: { label: Node of the guest }
  guest: { label: Guest ID }
  snapshot:
    label: Broken snapshot
    hint: In square brackets above `snapstate`
  held:
    label: Disk with the hold
    hint: NAME in the list, before the @
  tag:
    label: Tag of the hold
    hint: TAG in the list
variants:
  backup-lock: { label: running guest with a backup lock }
  task-running: { label: migration in progress }
  hibernated: { label: hibernated VM }
  no-lock: { label: 'guest without a lock' }
  send-running: { label: 'snapshot that is being sent' }
  held: { label: 'snapshot with holds' }
  held-8-4: { label: 'holds on Proxmox VE 8.4' }
  container-backup-lock: { label: 'A container after an interrupted backup' }
  snapshot-lock: { label: 'A lock without a broken snapshot' }
  rollback-lock: { label: 'The lock of a rollback' }
