title: Start guests without quorum
intro: After a power cut, only PMX1 has come back. The cluster has no QDevice, and VM 100 is needed now.
steps:
  check:
    title: Find the missing vote
    task: Check the votes on PMX1 with `pvecm status`, and ping PMX2 at 192.0.2.12.
    hints:
      - "On PMX1: `pvecm status` and `ping -c 2 192.0.2.12`"
    questions:
      proof:
        question: What proves that PMX2 is not running any guests?
        options:
          ping: It does not answer the ping.
          status: It is missing from `pvecm status`.
          power: You have seen that its power is off.
        why: From PMX1, a broken network looks exactly like a failed node. Check on site or through remote management.
  start:
    title: Lower the expected votes
    task: PMX2 is definitely off. Run `pvecm expected 1` on PMX1 and start VM 100.
    warnings:
      off: In this exercise PMX2 cannot be repaired yet. Reset the step and leave it off.
    hints:
      - "On PMX1: `pvecm expected 1` and `qm start 100`"
    done: You have overridden the quorum safeguard. PMX2 must not run without a connection to PMX1 now.
  return:
    title: Bring the node back
    task: PMX2 is repaired and cabled. Switch it on and check the expected votes.
    hints:
      - "Switch PMX2 on. On PMX1: `pvecm status`"
    done: The expected votes rose by themselves when PMX2 joined.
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
