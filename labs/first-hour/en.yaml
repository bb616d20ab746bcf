title: Build a cluster, break it and repair it
intro: You have two simulated Proxmox VE servers (PMX1 and PMX2) and one virtual machine with a web shop (VM 100, named “web”). Make that VM survive a power cut. Nothing can be damaged here, and your place is saved.
onHardware: The dialogs and commands are the same, but Debian refuses root’s password at `pvecm qdevice setup`, and `apt update` reports errors without a subscription. The page linked below solves both. Give the cluster a second link on another network, and keep making backups, because a replica also copies your mistakes.
checks:
  measured: the outage of VM 100 after the power cut has been measured
  second-pool: PMX1 has more than one pool
steps:
  create:
    chapter: Two nodes
    title: Create a cluster
    idea: A **cluster** is a group of servers that you manage as one. Each server in it is a **node**. All nodes share one configuration.
    task: Create a cluster named demo on PMX1. Link 0 is the address on which PMX1 will talk to the other node; use 10.10.10.11.
    warnings:
      free: That was PMX2, which now cannot join another cluster. Reset the step and create the cluster on PMX1.
      one-link: The next steps use only link 0. Reset the step and create the cluster without a second link.
      powered: A machine is off. Switch it on in the picture, or reset the step.
      other-link: Link 0 is on another network, where PMX2 will not look for PMX1. Reset the step and use 10.10.10.11.
    done: PMX1 is now a cluster of one node.
  join:
    title: Add the second node
    task: Let PMX2 join the cluster of PMX1, with 10.10.10.12 as link 0. The root password is `proxmox`. In the terminal, 192.0.2.11 is the LAN address of PMX1. Its fingerprint is a checksum that identifies it; accept it with `yes`.
    warnings:
      powered: A machine is off. Switch it on in the picture, or reset the step.
      own-cluster: PMX2 has a cluster of its own now. Reset the step, and join instead of creating a cluster.
      other-link: The join cannot finish, because link 0 of PMX2 is on another network than that of PMX1. Reset the step and use 10.10.10.12.
    done: Either node can now manage both.
  lose:
    chapter: Losing quorum
    title: Cut the power to PMX2
    idea: A node cannot tell whether a silent neighbour has failed or is only cut off. So each node has one **vote**, and may change things only while it sees more than half of all votes. This majority is called **quorum**.
    task: Cut the power to PMX2 and watch PMX1 in the picture. The lines between the nodes are their networks; you will need the machine zeuge (“witness”) later.
    predict:
      question: What happens when PMX2 fails?
      options: { keeps: PMX1 keeps quorum, loses: PMX1 loses quorum }
      why: One of two votes is exactly half, and half is no majority.
    warnings:
      spared: &spared That was the wrong machine. Reset the step and try again.
    done: PMX1 is healthy, but alone.
  refused:
    title: Try to start the VM
    task: VM 100 is on PMX1 and needs nothing from PMX2. Try to start it, and read the error message.
    questions:
      answer:
        question: What does PMX1 do while PMX2 is off?
        why: The error message says “no quorum”.
        options:
          started: It starts the VM
          no-quorum: It refuses, because it has no quorum
          no-disk: It refuses, because a disk is missing
    done: With only two votes, the failure of either node blocks the other.
  return:
    title: Bring PMX2 back
    task: Select “Power on PMX2”, and wait while it boots.
    warnings:
      spared: *spared
    done: With both votes, quorum returns by itself.
  start:
    title: Start the VM
    task: Start VM 100 on PMX1 again, and wait while it boots.
    warnings:
      whole: &whole A machine is off or cut off. Reset the step, or undo that in the picture and let time run.
    done: The VM is running and writing data. Next, you make the cluster survive the loss of a node.
  witness:
    chapter: The third vote
    title: Prepare the witness
    idea: A **QDevice** is a third vote from a small machine that runs no VMs. Yours is a Debian host named zeuge, German for “witness”, and the diamond under “Cluster”. It talks to Corosync, the service with which the nodes count their votes.
    task: Install `corosync-qnetd` on zeuge. It is the first of four commands in this chapter.
    warnings:
      whole: *whole
      other-package: That package is for the nodes. On zeuge, install `corosync-qnetd`.
    done: The witness is ready.
  packages:
    title: Prepare both nodes
    task: Install `corosync-qdevice` on PMX1 and then on PMX2. Each has its own tab in the terminal.
    warnings:
      whole: *whole
    done: Both nodes can now talk to the witness.
  vote:
    title: Add the third vote
    task: On PMX1, connect the cluster to zeuge (192.0.2.20). Answer `yes` to the question, then type the password `proxmox`, which stays invisible.
    warnings:
      whole: *whole
      aborted: The setup stopped halfway. Reset the step, or repeat the command with `--force` at its end.
    done: The cluster has three votes.
  lose-again:
    title: Cut the power again
    task: Repeat the experiment. Cut the power to PMX2 and watch the votes of PMX1.
    predict:
      question: What happens this time when PMX2 fails?
      options: { keeps: PMX1 keeps quorum, loses: PMX1 loses quorum }
      why: PMX1 and the QDevice have two of three votes.
    warnings:
      spared: *spared
    done: One node may now fail without blocking the other.
  return-again:
    title: Bring PMX2 back again
    task: Select “Power on PMX2”, and wait while it boots.
    warnings:
      spared: *spared
    done: Quorum is safe. But if PMX1 failed, PMX2 would not have the VM’s disk.
  pool:
    chapter: Replication
    title: Create a pool on PMX2
    idea: The file system **ZFS** combines disks into a **pool**; in a **mirror**, each disk holds all the data. The disk of VM 100 is in the pool tank on PMX1. To hold a copy, PMX2 needs a pool with the same name.
    task: On PMX2, create the pool tank as a mirror of the two NVMe disks. Scroll the node’s menu to find “ZFS”. In the terminal, `ashift=12` tells ZFS to write in blocks of at least 4 KiB.
    warnings:
      whole: *whole
      other-name: The pool on PMX2 must be called tank. Reset the step and create it again.
      other-node: That pool is on PMX1. Reset the step and create it on PMX2.
      no-mirror: This pool is not a mirror. Reset the step and choose the RAID level “Mirror”.
      other-disks: This mirror contains a SATA disk, and a mirror writes only as fast as its slowest disk. Reset the step and choose just the two NVMe disks.
    done: Each node has its own pool named tank.
  storage:
    title: Allow the storage on both nodes
    idea: A **storage** is the entry that lets Proxmox VE put VM disks in a pool. It exists once for the whole cluster and lists the nodes that may use it. The storage tank still lists only PMX1.
    task: Edit the storage tank so that it lists PMX1 and PMX2.
    warnings:
      whole: *whole
      one-node: The storage now lists only PMX2. Edit it again and choose both nodes.
      images: The storage no longer allows VM disks. Edit it again and tick “Disk image” under “Content”, or reset the step.
      disabled: The storage is disabled. Edit it again and tick “Enable”, or reset the step.
    alreadyDone: If “Add Storage” stays ticked when you create the pool, Proxmox VE adds the node to the existing storage of that name by itself.
    done: The storage tank now lists both nodes. This entry, shared by the whole cluster, lets each of them put VM disks in its pool.
  replicate:
    title: Replicate the VM
    idea: "**Replication** copies a VM’s disk to another node on a schedule. After the first run, it sends only the changes. The copy, or **replica**, is always as old as the last run."
    task: Create a replication job for VM 100 with the target PMX2 and the schedule `*/5` (every five minutes). Wait for its first run.
    warnings:
      early: Too early! Until the first run has finished, the only copy of the disk is on PMX1. Reset the step.
      whole: *whole
      other-schedule: The job has a different schedule. Edit it and enter `*/5`, or reset the step.
      disabled: The job is disabled, so it never runs. Edit it and tick “Enabled”, or reset the step.
    done: PMX2 has a replica. Nothing would start it yet.
  ha:
    chapter: Pulling the plug
    title: Turn on high availability
    idea: "**High availability (HA)** restarts the VMs of a failed node on another node. It looks after only those that you add as a **resource**. A node with such VMs resets itself when it loses quorum, so that no VM ever runs twice; this is called **fencing**."
    task: Add VM 100 as an HA resource, and wait until HA has taken charge.
    warnings:
      whole: *whole
      replica: VM 100 is no longer replicated. Enable its job again, or reset the step.
      other-state: HA keeps a VM running only in the state “started”. Edit the resource and choose that state, or reset the step.
    done: Everything is in place for the real test.
  plug:
    title: Pull the plug on PMX1
    task: Cut the power to PMX1 and watch VM 100 in the picture. The clock runs faster than real time.
    predict:
      question: How long will VM 100 be down?
      options:
        seconds: Less than a minute
        minutes: One to six minutes
        longer: More than six minutes
      why: HA must wait until PMX1 would have fenced itself. Only then does the VM boot on PMX2.
    warnings:
      other-plug: *spared
      measured: VM 100 was moved, so there is no outage to measure. Reset the step, then cut the power to PMX1.
    done: HA has restarted the VM on PMX2 without your help. The picture shows the downtime and the data loss. Replication waits until PMX1 is back.
  power-on:
    title: Bring PMX1 back
    idea: The restart on another node is called a **failover**. The VM stays on PMX2, and its replication job reverses direction. Its next run overwrites the old disk on PMX1.
    task: Select “Power on PMX1”, and wait until the VM has been replicated to it.
    warnings:
      other-plug: *spared
    done: Both nodes are online, and PMX1 has a replica for the next failure.
  find:
    chapter: An incident
    title: Find out what is wrong
    idea: A colleague has just “tidied up” PMX1. The VM still runs, but its replication has failed. The replica is getting older, and a failover would lose everything since its last update.
    task: Read the log of the replication job on PMX2, and find the cause. Scroll the node’s menu to find “Replication”.
    questions:
      cause:
        question: Why does replication fail?
        why: The log says “Connection refused” for port 22. That is SSH, the remote login service through which replication sends its data.
        options:
          full: The pool on PMX1 is full
          ssh: PMX1 refuses connections to port 22 (SSH)
          quorum: The cluster has no quorum
    done: Your colleague stopped the SSH service, which replication needs. HA does not notice such a fault, so monitor your replication jobs.
  repair:
    title: Repair the replication
    task: Start the SSH service on PMX1; `ssh` and `sshd` are two names for it. Then run the replication job on PMX2 at once, to prove that it works.
    done: Replication works again. You have built a cluster, broken it and repaired it.
