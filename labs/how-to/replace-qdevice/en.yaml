title: Replace the QDevice
intro: The QDevice host “zeuge” (German for witness) has failed. A fresh Debian machine has taken over its name and address.
steps:
  check:
    title: Check the votes
    task: On PMX1, check with `pvecm status` that both nodes are online, and look at the connection with `corosync-qdevice-tool -s`.
    hints:
      - "On PMX1: `pvecm status` and `corosync-qdevice-tool -s`"
    questions:
      reboot:
        question: What would happen if you rebooted PMX2 now?
        options:
          keeps: PMX1 would keep quorum.
          loses: PMX1 would lose quorum.
        why: The QDevice gives no vote, so PMX1 would have one of three. With HA active, it would fence itself after about a minute.
  prepare:
    title: Prepare the new host
    task: Install the package `corosync-qnetd` on zeuge.
    warnings:
      other-package: "`corosync-qdevice` is the package for the nodes. On zeuge, run `apt install corosync-qnetd`."
    hints:
      - "On zeuge: `apt install corosync-qnetd`"
  remove:
    title: Remove the old QDevice
    task: Run `pvecm qdevice remove` on one node.
    warnings:
      complete: Both nodes must stay online. Reset the step.
    hints:
      - "On PMX1: `pvecm qdevice remove`"
    done: The old certificates are gone from the nodes. The old host was not needed for that.
  attach:
    title: Set up the new QDevice
    task: Run `pvecm qdevice setup 192.0.2.20` on one node. The root password of zeuge is “proxmox”.
    hints:
      - "On PMX1: `pvecm qdevice setup 192.0.2.20`"
    done: The cluster has three votes again and survives the loss of a node.
names:
  node:
    label: Running node
    hint: The node on which you type the commands
  witness:
    label: QDevice host
    hint: As in its shell prompt
  address:
    label: IP address of the QDevice host
    hint: A fixed one that all nodes reach
variants:
  four-nodes:
    label: Four nodes
  service-stopped:
    label: Intact host with a stopped service
  node-lost:
    label: Failed node and failed QDevice
  host-off: { label: 'A QDevice host that is off' }
  client-stopped: { label: 'A stopped client' }
  database-deleted: { label: 'A deleted certificate database' }
  database-unreadable: { label: 'An unreadable certificate database' }
  client-missing: { label: 'A setup that failed for lack of the client' }
  removal-failed: { label: 'A new QDevice after a failed removal' }
  finish-removal: { label: 'A removal that failed halfway' }
  removal: { label: 'A removal' }
  fresh-debian: { label: 'A host that refuses root’s password' }
  nothing-to-repair: { label: 'A repair without a QDevice' }
