title: Repair replication
intro: VM 100 runs on PMX1, but its replication to PMX2 has been failing for a while. There has been no failover.
steps:
  check:
    title: Read the error
    task: Find out on PMX1 why the job 100-0 fails.
    hints:
      - The job’s status and the end of its log give the error.
      - "On PMX1: `pvesr status`, then `cat /var/log/pve/replicate/100-0`"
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
    task: On PMX2, rename the replica `tank/vm-100-disk-0` to `tank/old-vm-100-disk-0` with `zfs rename`. Then run the job 100-0 on PMX1.
    warnings:
      source: VM 100 must keep running on PMX1. Reset the step.
    hints:
      - Work on the target. The volume of the same name on PMX1 is the VM’s real disk.
      - "On PMX2: `zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0`. Then on PMX1: `pvesr schedule-now 100-0`"
    done: The job has sent the whole disk.
  verify:
    title: Check the result
    task: Check on PMX1 that the job reports `OK`.
    hints:
      - "On PMX1: `pvesr status`"
    questions:
      old:
        question: When can the renamed disk go?
        options:
          now: As soon as the job reports `OK`
          checked: Once the VM’s data has proved complete and is backed up
          automatic: The next run deletes it anyway.
        why: The status says only that the transfer worked. After an unnoticed failover, the renamed disk would hold data that exists nowhere else.
    done: Both nodes have the same snapshot again, so the next run sends only the changes.
names:
  node:
    label: Node of the guest
    hint: Above the guest in the resource tree
  replica:
    label: Target node
    hint: The job’s column Target, without local/
  job:
    label: Failing job
    hint: Guest and Job, joined by a hyphen
  dataset:
    label: Dataset of the storage
    hint: ZFS Pool in the storage’s settings
  disk:
    label: Disk of the guest
    hint: In the log, after the colon or the last slash
  pool:
    label: Pool on the guest’s node
    hint: On its page Disks → ZFS
  misnamed:
    label: Pool on the target
    hint: On its page Disks → ZFS
  storage:
    label: ZFS storage
    hint: Its ID under Datacenter → Storage
  holders:
    label: All nodes with the pool
    hint: At least the guest’s node and the target
  guest:
    label: Guest ID
    hint: The job’s column Guest
  drive:
    label: Disk or mount point
    hint: In brackets on the page Hardware or Resources
  network:
    label: Migration network
    hint: A subnet in which every node has an address
  rate:
    label: Rate limit
    hint: In megabytes per second
  gib:
    label: Size of the volume
    hint: In GiB, rounded up
variants:
  container-grown: { label: 'A container that has outgrown its replica' }
  two-disks: { label: 'A guest with two disks' }
  quota: { label: 'A quota on the target' }
  pool-name: { label: 'Different pool names' }
  disabled: { label: 'A disabled job' }
  target-down: { label: 'A failed target' }
  broken-before-failover: { label: 'A failover since the last good run' }
  new-job: { label: A new job without SSH access }
  source-full: { label: 'A full pool on the guest’s node' }
  target-full: { label: 'A full pool on the target' }
  host-keys: { label: 'Changed host keys' }
  root-key: { label: 'A changed key of root' }
  sshd-stopped: { label: 'A stopped SSH service' }
  other-job: { label: 'A job that waits for another' }
  system-full: { label: 'A full system disk' }
  restricted-storage: { label: 'A storage restricted to one node' }
  disk-on-directory: { label: 'A disk that is not on ZFS' }
  volume-on-directory: { label: 'A container’s volume that is not on ZFS' }
  bind-mount: { label: 'A container with a bind mount' }
  migration-network: { label: 'A migration network without addresses' }
  rate-limit: { label: 'A job that needs a rate limit' }
  unknown-error: { label: 'A disk on a storage that no longer exists' }
  replica-removed: { label: 'A replica that is removed instead of renamed' }
