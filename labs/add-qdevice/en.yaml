title: Attach and test the QDevice
intro: Two nodes need a vote from outside to survive a failure. Give them a QDevice, and then test what happens when the QDevice itself fails.
afterFirstHour: In “Build a cluster”, you set up a QDevice in the same way. This lab adds a test of what happens when the QDevice itself fails.
onHardware: "The QDevice belongs on a machine outside the cluster, never in a VM on it. Open TCP port 5403. A fresh Debian refuses root’s password over SSH, so set `PermitRootLogin yes` there during the setup, or install the node’s SSH key. Before a third node joins: `pvecm qdevice remove`."
steps:
  witness:
    title: Prepare the QDevice host
    task: Open the terminal of the third machine, “zeuge” (German for witness). Use `apt install` to install the package `corosync-qnetd`. This service provides the third vote.
    warnings:
      other-package: "`corosync-qdevice` is the package for the nodes. On zeuge, run `apt install corosync-qnetd`."
    hints:
      - "On zeuge: `apt install PACKAGE`"
    done: A small Debian machine will do. It stores no data and may be far away.
  vote:
    title: Set up the QDevice
    task: Install `corosync-qdevice`, the service that asks for the vote, on both nodes. Then use `pvecm qdevice setup` to connect zeuge (192.0.2.20). Its root password is “proxmox”.
    warnings:
      force: The setup stopped halfway and left certificates behind. Install `corosync-qdevice` on both nodes, then repeat it with `pvecm qdevice setup 192.0.2.20 --force`.
    hints:
      - Both nodes need the package first. Then a single command on one of them does the setup.
      - "On both nodes: `apt install corosync-qdevice`. Then on PMX1: `pvecm qdevice setup ADDRESS`. If it reports “certificate store already initialised” after a failed attempt, add `--force`."
    done: The cluster now expects three votes instead of two.
  without:
    title: Stop the QDevice
    task: Stop the service `corosync-qnetd` on zeuge with `systemctl`. Then check the quorum on PMX1 with `pvecm status`.
    predict:
      question: What will happen to the quorum when the QDevice stops?
      options:
        keeps: Both nodes keep it.
        loses: Both nodes lose it.
        one-node: Only PMX1 keeps it.
      why: The nodes still see each other and together have two of three votes.
    goals:
      two: PMX1 has detected the loss of the QDevice
    warnings:
      host-off: The whole host is off. Reset the step and stop only the service.
      wrong-service: "`corosync-qdevice` is no longer running on a node. Reset the step and stop only `corosync-qnetd` on zeuge."
    hints:
      - "On zeuge: `systemctl stop SERVICE`. Then on PMX1: `pvecm status`"
    questions:
      quorate:
        question: What does the “Qdevice” column of `pvecm status` show for the nodes now?
        why: The column is in the last table. A (alive) means that the service on the node is running, and V (vote) that it has the vote. NA and NV mean the opposite. You can ignore NMW.
        options:
          vote: "`A,V,NMW`"
          no-vote: "`A,NV,NMW`"
          not-alive: "`NA,NV,NMW`"
    done: Two of three votes are enough. `pvecm status` now shows NV (no vote) instead of V. If a node failed as well, quorum would be lost.
  again:
    title: Restart the QDevice
    task: Start `corosync-qnetd` on zeuge again.
    hints:
      - "`systemctl start SERVICE`"
    done: The nodes reconnect automatically.
mistake:
  title: Forgetting the package on PMX2
  task: Someone installs `corosync-qdevice` only on PMX1, and the setup fails. They install it on PMX2 and repeat the command.
  done: "The second attempt fails too: “QDevice certificate store already initialised”. The first one left certificates on PMX1."
wayBack:
  title: Repeat the setup with --force
  task: Run `pvecm qdevice setup 192.0.2.20 --force`.
  done: "`--force` deletes the leftover certificates and starts again."
