title: Lose and regain quorum
intro: A cluster needs three votes to survive the loss of one, but this one has only two. Power off a node and find out what the other can still do. VM 100 is a stopped test VM on PMX1 and has no disk.
afterFirstHour: In “Build a cluster”, you lost quorum and regained it. This lab adds the emergency override that lets the remaining node start a VM on its own.
onHardware: Verify that the other node is really off, through remote management (IPMI, iDRAC, iLO) or at the rack. A failed ping is no proof.
steps:
  lose:
    title: Power off a node
    task: Power off PMX2. Then check whether PMX1 still has quorum, and try to start VM 100 there. In the terminal, use `pvecm status` and `qm start 100`.
    predict:
      question: Once PMX2 is off, what will happen when you start VM 100 on PMX1?
      options:
        starts: The VM starts, because it does not need PMX2.
        refuses: PMX1 keeps running but refuses to start it.
        reboots: PMX1 reboots before you can try.
      why: PMX1 has only one of two votes, so it starts no guest. It does not reset itself, because HA is not turned on for any guest.
    warnings:
      unforced: You have already forced quorum with `pvecm expected`. Undo that and answer the question first.
      disconnected: PMX2 is disconnected but still running. Power it off before you go on.
    buttons:
      power-off PMX2: Power off PMX2
    hints:
      - Read the line `quorum` under Datacenter → HA, or `Quorate` in `pvecm status`.
      - "On PMX2: `poweroff`. Then on PMX1: `qm start 100`"
    questions:
      starts:
        question: Which error do you get when you start VM 100 on PMX1?
        why: The message is the status of the failed task. In the terminal, it follows the command.
        options:
          started: "`VM 100 already running`"
          not-ready:
            text: "`cluster not ready - no quorum?`"
            why: Proxmox VE starts a guest only on a node that has quorum.
          locked: "`VM is locked`"
    done: One of two votes is not a majority. `/etc/pve` is read-only and no guest can start. Running guests keep running.
  expected:
    title: Force quorum
    task: PMX1 still expects two votes and needs more than half of them. Since you know that PMX2 is off, lower the expected votes to 1 with `pvecm expected` on PMX1.
    warnings:
      off: PMX2 is powered on again. Forcing quorum is safe only while it is off. Reset the step.
    hints:
      - "`pvecm expected NUMBER`"
    done: You have overridden the quorum safeguard. This is safe only because PMX2 really is off.
  start:
    title: Start the VM
    task: Start VM 100 on PMX1.
    hints:
      - "`qm start VMID`"
    done: With quorum restored, the start that failed earlier succeeds.
  return:
    title: Bring PMX2 back
    task: Power on PMX2. Once it has rejoined, check the votes with `pvecm status` on PMX1.
    predict:
      question: What will become of your override when PMX2 returns?
      options:
        stays: It stays in force until you undo it.
        ends: It ends automatically.
      why: Corosync raises the expected votes again as soon as more nodes are present. `pvecm expected` does not change the stored configuration.
    hints:
      - Select “Power on PMX2”. Then read the “Quorum” line of `pvecm status`.
    questions:
      quorum:
        question: How many votes are needed for quorum now?
        why: The number is in the “Quorum” line.
    done: Your override only lasted while PMX2 was missing.
mistake:
  title: Forcing quorum during a network split
  task: PMX2 appears to be off, but only the network has failed. Someone forces quorum on both sides.
  done: VM 100 is running twice, which is the split-brain that quorum exists to prevent. On a shared disk, the two would corrupt each other’s data.
wayBack:
  title: Stop one copy, then repair the network
  task: Stop the VM on one side before the nodes reconnect.
  done: You have to reconcile the data of the two copies manually.
