title: Start guests without quorum
intro: After a power cut, only PMX2 has come back. The cluster has no QDevice, and VM 100 is needed now.
steps:
  check:
    title: Find the missing vote
    task: Check the votes on PMX2 with `pvecm status`, and ping PMX1 at 192.0.2.11.
    hints:
      - "On PMX2: `pvecm status` and `ping -c 2 192.0.2.11`"
    questions:
      proof:
        question: What proves that PMX1 is not running any guests?
        options:
          ping: It does not answer the ping.
          status: It is missing from `pvecm status`.
          power: You have seen that its power is off.
        why: From PMX2, a broken network looks exactly like a failed node. Check on site or through remote management.
  start:
    title: Lower the expected votes
    task: PMX1 is definitely off. Run `pvecm expected 1` on PMX2 and start VM 100.
    warnings:
      off: In this exercise PMX1 cannot be repaired yet. Reset the step and leave it off.
    hints:
      - "On PMX2: `pvecm expected 1` and `qm start 100`"
    done: You have overridden the quorum safeguard. PMX1 must not run without a connection to PMX2 now.
  return:
    title: Bring the node back
    task: PMX1 is repaired and cabled. Switch it on and check the expected votes.
    hints:
      - "Switch PMX1 on. On PMX2: `pvecm status`"
    done: The expected votes rose by themselves when PMX1 joined.
names:
  node:
    label: Running node
    hint: The node on which you type the commands
  count:
    label: Number of running nodes
    hint: The line “Nodes” of pvecm status
  address:
    label: IP address of the missing node
    hint: The address of its web interface
  guest:
    label: Guest to start
    hint: Its ID from the list above
variants:
  stays-off: { label: Node that stays off }
  stays-off-with-qdevice: { label: Node and QDevice that stay off }
  qdevice-came-back: { label: 'QDevice that has come back in the meantime' }
  node-came-back: { label: 'Node that has come back in the meantime' }
  qdevice-returns: { label: 'QDevice that can be switched on again' }
  four-nodes:
    label: Two of four nodes down
  service-stopped:
    label: Stopped QDevice service
  guest-on-failed-node:
    label: HA guest on the failed node
  has-quorum:
    label: Cluster that still has quorum
  broken-links:
    label: Running node with broken Corosync links
  out-of-reach:
    label: Node whose power you cannot check
  two-of-three-lost:
    label: Two of three nodes lost for good
  node-and-qdevice-lost:
    label: Node and QDevice lost for good
  no-corosync:
    label: Stopped Corosync
