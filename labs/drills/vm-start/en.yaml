title: A VM will not start
intro: Two nodes, one stopped VM and a colleague who needs it now.
from: Accounts
steps:
  ticket:
    task: VM {vm} (`{vmName}`) on {a} is off. When I click “Start”, all I get is an error. We need it for the month-end close.
    hints:
      - 'Start the VM yourself (`{a}# qm start {vm}`) and read the message. The earlier tasks show what happened before (`{a}# pvenode task list`).'
variants:
  node-off:
    label: The second node was powered off.
    cause: '{b} was switched off. With one of two votes, {a} has no quorum and starts no guests.'
    fix: Switch {b} on and start the VM. `pvecm expected 1` is acceptable only while {b} is definitely off. The lasting fix is a QDevice.
    trap: '`pvecm delnode` gets rid of the error, but {b} cannot simply come back afterwards.'

  links-down:
    label: Both Corosync links were disconnected.
    cause: 'Both Corosync links were down: first `eno3` on {b}, which nobody noticed, then `eno2` on {a}. Both nodes were running, but neither had quorum.'
    fix: Have both cables reseated and start the VM. Monitor each link separately.
    trap: '`pvecm expected 1` works at once. If someone does the same on {b}, both sides change `/etc/pve`, and one of them loses its changes.'

  stale-lock:
    label: A task had left a lock behind.
    cause: Someone deleted the snapshot `before-update` directly with `zfs destroy`. When Proxmox VE was later told to delete it, the task failed and left its lock in the configuration of the VM. Rebooting the node does not help, because that removes only backup locks.
    fix: Make sure that no task is still running. Only then remove the lock with `qm unlock`, and the rest of the snapshot with `qm delsnapshot --force`. `qm start --skiplock` leaves the lock in place.
    trap: The VM is not damaged. Restoring the last backup discards everything that it has written since.
wrongCauses:
  storage-full: The storage of the VM had filled up.
  no-memory: The node had too little free memory.
  corosync-stopped: Corosync was disabled on one node.
