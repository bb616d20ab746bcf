title: Repair replication
intro: VM 100 runs on PMX1, but its replication to PMX2 has been failing for a while. There has been no failover.
steps:
  check:
    title: Read the error
    task: Find out on PMX1 why the job 100-0 fails.
    hints:
      - The job’s status and the end of its log give the error.
      - "On PMX1: `pvesr status`, `cat /var/log/pve/replicate/100-0`, then `qm status 100`"
    questions:
      cause:
        question: What is the cause?
        options:
          space: The target has no space left.
          network: The target cannot be reached.
          snapshot: The two copies have no snapshot in common.
        why: Without a common snapshot, ZFS cannot send only the changes. The replica has to be transferred anew.
  resync:
    title: Transfer the replica anew
    task: On PMX2, rename the replica `tank/vm-100-disk-0` to `tank/old-replica-100` with `zfs rename`. Then run the job 100-0 on PMX1.
    warnings:
      source: VM 100 must keep running on PMX1. Reset the step.
    hints:
      - Work on the target. The volume of the same name on PMX1 is the VM’s real disk.
      - "On PMX2: `zfs rename tank/vm-100-disk-0 tank/old-replica-100`. Then on PMX1: `pvesr schedule-now 100-0`"
    done: The job has sent the whole disk.
  verify:
    title: Delete the old replica
    task: Check that the job reports `OK`. Then delete `tank/old-replica-100` on PMX2 with `zfs destroy -r`. This is safe only because the VM has not failed over; otherwise, that volume would hold data that exists nowhere else.
    hints:
      - "On PMX1: `pvesr status`. Then on PMX2: `zfs destroy -r tank/old-replica-100`"
    done: Both nodes have the same snapshot again, so the next run sends only the changes.
