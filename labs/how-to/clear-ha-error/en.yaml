title: Clear the HA error state
intro: PMX1 has failed. HA has moved VM 100 to PMX2, but has stopped trying to start it there.
steps:
  check:
    title: Find the cause
    task: Look at the HA status. Then read on PMX2 why the start failed, with `journalctl -u pve-ha-lrm -n 20`.
    hints:
      - "On PMX2: `ha-manager status` and `journalctl -u pve-ha-lrm -n 20`"
    questions:
      cause:
        question: Why did VM 100 fail to start?
        options:
          quorum: PMX2 had no quorum.
          iso: The ISO image in its CD drive is missing.
          disk: Its disk is missing.
        why: The log names a volume below `local:iso/` that does not exist.
  disable:
    title: Disable the resource
    task: Set the requested state of the HA resource `vm:100` to `disabled`.
    hints:
      - "On PMX2: `ha-manager set vm:100 --state disabled`"
    done: The error state is cleared. That alone does not remove its cause.
  fix:
    title: Fix the cause
    task: Take the ISO image out of the CD drive `ide2` of VM 100.
    warnings:
      again: The start failed again because the cause is still there. Set the resource to `disabled` once more.
    hints:
      - "On PMX2: `qm set 100 --ide2 none,media=cdrom`"
  start:
    title: Start the resource
    task: Set the requested state of `vm:100` to `started`.
    hints:
      - "On PMX2: `ha-manager set vm:100 --state started`"
    done: VM 100 runs, and HA manages it again.
names:
  node:
    label: Node of the guest
    hint: In the guest’s line of the HA status
  guest:
    label: Guest ID
    hint: The number before its name in the resource tree
  drive:
    label: CD drive
    hint: In brackets on the VM’s Hardware page
  replica:
    label: Node with the newest copy
    hint: From the snapshot list under Checks
  holders:
    label: All nodes with a copy
    hint: The failed node and those with a replica
  job:
    label: Replication job
    hint: JobID in the list, one after the other
  rule:
    label: HA rule or group
    hint: The listed rule, or else an unused name
  resources:
    label: Other guests of the rule
    hint: Its `resources`, without this guest
  spare:
    label: Disk to detach
    hint: Before the first colon of its line. Never the system disk, which is usually scsi0
  slot:
    label: Number of the unused disk
    hint: After “unused”, in the line with the detached disk’s name
variants:
  stranded-8-4: { label: 'A missing disk on Proxmox VE 8.4' }
  failback-rule: { label: 'An existing HA rule' }
  node-back: { label: 'A failed node that is back' }
  no-copy: { label: 'No reachable copy of the disk' }
  skipped-disk: { label: 'second disk without a replica' }
  stale-replica: { label: 'disk that is no longer replicated' }
  container-on-directory: { label: 'container on directory storage' }
  lvm-thin: { label: 'volume on LVM-thin' }
  linked-clone: { label: 'linked clone without a replica' }
  shared-rule: { label: 'HA rule for several guests' }
  moved-to-lvm-thin: { label: 'disk moved to LVM-thin' }
  ceph: { label: 'disks on both Ceph and ZFS' }
  scratch-disk: { label: 'A scratch disk without a replica' }
  protected-guest: { label: A protected guest with a scratch disk }
  back-without-disk: { label: A node that is back without the disk }
