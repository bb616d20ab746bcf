title: Migration fails
intro: Maintenance is about to start, and one VM will not leave the node.
from: Server team
steps:
  ticket:
    task: '{a} is about to get new memory. VM {vm} (`{vmName}`) has to move to {b} first, but the live migration fails. The VM must not go down.'
    hints:
      - 'Repeat the migration (`{a}# qm migrate {vm} {b} --online --with-local-disks`). Compare the message with the configuration of the VM (`{a}# qm config {vm}`).'
variants:
  local-iso:
    label: The VM was using a local ISO image.
    cause: The CD drive of the VM still held an ISO image from the local storage of {a}.
    fix: Eject the image and migrate the VM together with its local disk.
    trap: &trap Stopping the VM and moving only its configuration leaves the disk behind on {a}.

  snapshot:
    label: The VM had a snapshot on local storage.
    cause: The VM has a snapshot on local ZFS. A live migration can transfer snapshots only if they are replicated.
    fix: Set up replication to {b}, then migrate. If the snapshot is no longer needed, you can delete it instead.
    trap: *trap

  lost-key:
    label: An SSH key was no longer authorised.
    cause: During a clean-up, the SSH key of {a} was deleted from `/etc/pve/priv/authorized_keys`. Migration runs over SSH.
    fix: '`pvecm updatecerts` on {a} publishes the key again.'
    trap: Many forums suggest `StrictHostKeyChecking no`. It does not help here, and it disables a security check.
wrongCauses:
  target-full: The storage on the target was too full.
  passthrough: The VM was using a passed-through device.
  host-key: The host key of the target had changed.
