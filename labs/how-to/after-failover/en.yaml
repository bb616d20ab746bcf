title: After a failover
intro: PMX1 has failed, and HA has started VM 100 from its replica on PMX2. The VM’s last writes exist only on PMX1.
steps:
  protect:
    title: Protect the original
    task: On PMX2, disable the replication job 100-0. Set the requested state of the HA resource `vm:100` to `ignored`, so that HA cannot move it back.
    warnings:
      off: PMX1 must stay off until its data is protected. Reset the step.
    hints:
      - "On PMX2: `pvesr disable 100-0`, then `ha-manager set vm:100 --state ignored`"
    done: The VM keeps running, and nothing will write to its original disk.
  cause:
    title: Find the cause
    task: Power on PMX1. Once it has quorum, read the end of its previous log with `journalctl -b -1 -n 50 --no-pager`.
    warnings:
      paused: The job must stay disabled, or it overwrites the original. Reset the step.
    hints:
      - "Power on PMX1 and wait. Then on PMX1: `journalctl -b -1 -n 50 --no-pager`"
    questions:
      cause:
        question: What does the end of the log point to?
        options:
          fenced: Fencing after a loss of quorum
          power: A power or hardware failure
          shutdown: An orderly shutdown
        why: The log ends without warning. Before fencing it would show the lost quorum, and before a shutdown the services being stopped.
  rescue:
    title: Set the original aside
    task: On PMX1, rename `tank/vm-100-disk-0` to `tank/old-vm-100-disk-0` with `zfs rename`.
    warnings:
      paused: The job must stay disabled, or it overwrites the original. Reset the step.
      live: The VM runs on the disk on PMX2, which must keep its name. Reset the step.
    hints:
      - Work on PMX1. The VM runs on the disk of the same name on PMX2.
      - "On PMX1: `zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0`"
    done: Replication ignores this name, so you can copy the missing data at any time.
  resume:
    title: Resume replication
    task: On PMX2, enable the job 100-0 and run it.
    hints:
      - "On PMX2: `pvesr enable 100-0`, then `pvesr schedule-now 100-0`"
    done: PMX1 has a current replica again. Replication leaves a renamed disk alone.
  home:
    title: Move the VM back
    task: Migrate VM 100 to PMX1 while it runs. Then set the requested state of `vm:100` to `started`.
    hints:
      - "On PMX2: `qm migrate 100 PMX1 --online --with-local-disks`, then `ha-manager set vm:100 --state started`"
    done: The VM runs on PMX1 again, and HA manages it.
names:
  failed:
    label: Failed node
    hint: Where the guest ran before, in the task log
  replica:
    label: Node that took the guest over
    hint: Where the guest ran after the failover
  guest:
    label: Guest ID
    hint: The number before its name in the resource tree
  job:
    label: Replication job
    hint: The column JobID, one job after the other
  anyJob:
    label: Job to disable
    hint: The column JobID, one job after the other
  resource:
    label: HA resource
    hint: With “vm:” or “ct:” as HA lists it, only one at a time
  rescued:
    label: Old disk
    hint: In the list, the part after “old-”
  dataset:
    label: Dataset of the storage
    hint: The part of the disk’s name in zfs list before the last slash
  disk:
    label: Disk of the guest
    hint: The part after the last slash or colon, without “old-”
  cloudinit:
    label: Storage of the cloud-init drive
    hint: Under the VM’s Hardware, before the colon
  drive:
    label: Disk to detach
    hint: Before the first colon of its line
  slot:
    label: Number of the unused disk
    hint: After “unused”, in the line with the missing disk’s name
  part:
    label: Number of the partition
    hint: In the list, after the last “p”
  spare:
    label: ID of the spare VM
variants:
  trio-one-replica: { label: '3 nodes, if HA chose the one without a replica' }
  after-failover: { label: A second failover }
  failback-rule: { label: 'An HA rule with failback' }
  failback-group: { label: 'An HA group with failback, and a node that is cut off' }
  fenced: { label: 'A fenced node that has just rejoined' }
  overwritten: { label: 'An original that is already overwritten' }
  failed-back: { label: 'A guest that HA has already moved back' }
  two-guests: { label: 'Several guests and disks' }
  ceph: { label: 'A guest on Ceph' }
  gone: { label: 'A node that is lost for good' }
  stopped: { label: A stopped guest }
  pair: { label: '2 nodes with forced quorum' }
  overridden: { label: Forced quorum with a failed QDevice }
  no-ha: { label: 'guest moved by hand' }
  cloud-init: { label: 'VM with cloud-init' }
  cloud-init-returned: { label: 'cloud-init after the node returned by itself' }
  cloud-init-on-directory: { label: 'cloud-init on directory storage' }
  unused-disk: { label: 'unused disk' }
  detached-disk: { label: 'detached disk without a replica' }
  skipped-disk: { label: 'stopped guest with an unreplicated disk' }
  short: { label: Data that is not needed }
  short-protected: { label: 'Data that was protected, but is not needed' }
  windows-rescue: { label: Clone and clean-up for a Windows VM }
  linux-rescue: { label: Clone and clean-up for a Linux VM }
  container-rescue: { label: Clean-up for a container }
  half-renamed: { label: A rescue that somebody has begun }
  protected-guest: { label: Protected guest with an unused disk }
  next-day: { label: 'Disks that are renamed and replicated anew' }
  earlier-rescue: { label: Old disks from an earlier failover }
