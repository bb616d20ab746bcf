title: Create and join a cluster
intro: The lesson showed what you gain by joining two servers into a cluster. Now join PMX1 and PMX2 yourself, and check that they share their configuration.
afterFirstHour: In “Build a cluster”, you created a cluster and joined the second node. This lab adds a second Corosync link and a look at the shared directory `/etc/pve`.
onHardware: The commands and dialogs are the same. First check that the clocks agree, that the host names are final and that the latency is below 5 ms. Give each Corosync network its own ports and switch.
steps:
  create:
    title: Create the cluster
    task: "Create a cluster with any name on PMX1. Give Corosync two network connections, called links, so that one may fail: 10.10.10.11 as link 0 and 10.10.20.11 as link 1. In the terminal, the command is `pvecm create`."
    warnings:
      free: PMX2 has a cluster of its own and can no longer join another. Reset the step and create the cluster on PMX1.
      other-links: The cluster does not have these two links, and it can be created only once. Reset the step and give both addresses. In the dialog, “Add” provides link 1; the command takes `--link0` and `--link1`.
      order: The addresses have other link numbers than PMX2 will use. Reset the step and use 10.10.10.11 as link 0 and 10.10.20.11 as link 1.
    hints:
      - By default, a cluster gets only one link. Set both when you create it.
      - "`pvecm create NAME --link0 ADDRESS --link1 ADDRESS`"
    done: PMX1 is now a cluster of one node. The cluster’s name cannot be changed later.
  join:
    title: Add PMX2
    task: Join PMX2 to the cluster on PMX1 (192.0.2.11), with 10.10.10.12 as link 0 and 10.10.20.12 as link 1. The root password is “proxmox”. In the terminal, the command is `pvecm add`.
    warnings:
      own-cluster: PMX2 has a cluster of its own and can no longer join another. Reset the step, and join instead of creating a cluster.
      other-links: PMX2 has joined with other link addresses. Reset the step and use 10.10.10.12 as link 0 and 10.10.20.12 as link 1.
    hints:
      - Joining starts on the new node, PMX2. Each link must be in the same network as the link with that number on PMX1. In the terminal, confirm the fingerprint with `yes`.
      - "`pvecm add 192.0.2.11 --link0 ADDRESS --link1 ADDRESS`"
    done: PMX2 has replaced its `/etc/pve` with the cluster’s. From now on, you can change settings only while both nodes are online. The lesson on quorum explains why.
  share:
    title: Test the cluster file system
    task: Create the empty file `/etc/pve/probe.txt` on PMX1, for example with `touch /etc/pve/probe.txt`. Then list the directory on PMX2 with `ls /etc/pve`.
    warnings:
      local-file: You have created `/root/probe.txt`. Only files below `/etc/pve` are shared.
    hints:
      - "On PMX1: `echo TEXT > FILE`. On PMX2: `cat FILE`"
    questions:
      visible:
        question: Does `ls /etc/pve` list the file on PMX2 too?
        why: Check whether `ls /etc/pve` lists `probe.txt` in the PMX2 terminal.
        options:
          listed:
            text: Yes
            why: The cluster file system has copied `probe.txt` to PMX2 at once, because both nodes share `/etc/pve`.
          missing: No
    done: The cluster keeps `/etc/pve` identical on all nodes, so you configure storage, users and guests only once.
mistake:
  title: Joining with a guest
  task: PMX2 already has a VM when someone tries to add it to the cluster.
  done: Joining is refused, because it would replace `/etc/pve` on PMX2, and with it the VM’s settings. The VM’s ID might also be in use in the cluster.
wayBack:
  title: Remove the guest, then join
  task: This VM is empty, so you can delete it. You would back up a real one first (`vzdump`), and restore it with an unused ID after joining.
  done: A node must have no guests when it joins.
