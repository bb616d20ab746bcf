title: A node is down
intro: PMX1 has just stopped responding, and VM 100 with it. A colleague at the rack confirms that the server is off.
steps:
  check:
    title: Find out where you stand
    task: On PMX2, ping PMX1 at 192.0.2.11. Then check the quorum with `pvecm status`, and the guest with `ha-manager status`.
    hints:
      - "On PMX2: `ping -c 2 192.0.2.11`, `pvecm status` and `ha-manager status`"
    questions:
      next:
        question: How do you get VM 100 running again?
        options:
          votes: I lower the expected votes.
          wait: I wait for HA.
          replica: I start it from its replica by hand.
        why: PMX2 has quorum with the QDevice’s vote, and HA lists the VM. So HA starts it within a few minutes.
  recovery:
    title: Get the guest running
    task: Leave PMX1 off and let time run until VM 100 responds on PMX2.
    warnings:
      off: In this exercise PMX1 cannot be repaired yet. Reset the step and leave it off.
    hints:
      - "Let time run. On PMX2: `ha-manager status`"
    questions:
      return:
        question: PMX1 has a new power supply. What do you do first?
        options:
          power: I switch it on.
          protect: I disable the replication job of VM 100.
          remove: I remove it from the cluster.
        why: The VM’s last writes exist only on PMX1, and replication would overwrite them within minutes of its return.
names:
  node:
    label: Running node
    hint: The node on which you type the commands
  address:
    label: IP address of the failed node
    hint: The address of its web interface
  guest:
    label: Guest ID
    hint: The number before its name in the tree
variants:
  stays-off: { label: Node that stays off }
  starts-again: { label: Node that can be switched on again }
  qdevice-returns: { label: 'QDevice that can be switched on again' }
  qdevice-returns-no-ha: { label: 'QDevice that can be switched on again (no HA)' }
  qdevice-stays-down: { label: 'Node and QDevice down' }
  held-by-rule: { label: HA guest that a rule keeps on the failed node }
  lost-with-backup: { label: Lost node whose guest has only a backup }
  out-of-reach: { label: Node whose power you cannot check }
  guests-answer: { label: Node whose guests still answer }
  answers-ping: { label: Node that answers a ping }
  isolated: { label: Running node without any network }
  isolated-pair: { label: Two running nodes without quorum }
  out-of-reach-pair: { label: 'Node whose power you cannot check, without quorum' }
  ha-services-off: { label: Stopped HA services on the running node }
  stopped-guest: { label: Guest that HA has stopped }
  moved-already: { label: Guest that HA has already moved }
  error-already: { label: Guest that HA could not start }
  still-starting: { label: Guest that HA is still trying to start }
  lan-lost: { label: Node that has lost only its LAN }
  lan-stays-down: { label: LAN that cannot be repaired soon }
