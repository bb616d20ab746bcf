title: Build a dual-node cluster
intro: "Now do the whole setup yourself: turn two new nodes and a small Debian host into a cluster that survives a power cut. In the simulator, the root password is “proxmox”."
afterFirstHour: In “Build a cluster”, you were guided through the same setup. In this lab, you work on your own, add a second Corosync link, and also create the first pool, the storage and the VM.
onHardware: Do the same tasks on your own machines, and have them checked from the output of one command.
steps:
  cluster:
    title: Form the cluster
    task: Create a cluster with two Corosync links on {first}, and join {second} to it. In the course, the first node has the address 192.0.2.11 and the links 10.10.10.11 and 10.10.20.11. The second node’s addresses end in 12.
    warnings:
      one-link: The cluster has only one Corosync link. To add a second one, give every node a `ring1_addr` in `/etc/pve/corosync.conf` and raise `config_version`.
      mismatch: A link has its two addresses on different networks, so it cannot connect. Reset the step and use the same network for each link number on both nodes.
    hints:
      - "On {first}: `pvecm create NAME --link0 ADDRESS --link1 ADDRESS`. On {second}: `pvecm add ADDRESS --link0 ADDRESS --link1 ADDRESS`. If both are in the cluster already, check that they are up and reach each other."
    done: The cluster has two votes and needs both.
  qdevice:
    title: Add the third vote
    task: Set up a host outside the cluster as the QDevice. In the course, this is zeuge (192.0.2.20), German for “witness”.
    warnings:
      silent: The QDevice is configured but gives no vote. If this persists, check that `corosync-qnetd` runs on {qdevice}, that `corosync-qdevice` runs on both nodes, and that TCP port 5403 is open.
      aborted: The setup stopped halfway. Install `corosync-qdevice` on both nodes, then repeat it with `--force`.
    hints:
      - "On the QDevice host: `apt install -y corosync-qnetd`. On both nodes: `apt install -y corosync-qdevice`. Then on {first}: `pvecm qdevice setup ADDRESS`"
    done: Two of three votes are enough, so any one machine may fail.
  pools:
    title: Create the ZFS pools
    task: Create a mirror named `{pool}` from two free disks on each node.
    warnings:
      damaged-first: The pool on {first} is not healthy. Run `zpool status {pool}` there, then reconnect or replace the disk that it names.
      damaged-second: The pool on {second} is not healthy. Run `zpool status {pool}` there, then reconnect or replace the disk that it names.
      single-first: The pool on {first} depends on a single disk. Give each such disk a partner with `zpool attach {pool} DISK NEW_DISK`. If the node boots from this pool, the new disk first needs partitions and a boot loader.
      single-second: The pool on {second} depends on a single disk. Give each such disk a partner with `zpool attach {pool} DISK NEW_DISK`. If the node boots from this pool, the new disk first needs partitions and a boot loader.
    hints:
      - "The pool needs the same name on both nodes. Find two free disks in `/dev/disk/by-id`, then run `zpool create -o ashift=12 {pool} mirror DISK DISK`."
    done: Each node survives the loss of one of these disks.
  storage:
    title: Add the storage
    task: Add the pool as the ZFS storage `{storage}` for VM disks on both nodes. Turn on thin provisioning, so that snapshots need no reserve.
    warnings:
      inactive-first: The storage needs the pool `{pool}` on {first}, and must be enabled for that node. Run `pvesm set {storage} --disable 0 --nodes {first},{second}`.
      inactive-second: The storage needs the pool `{pool}` on {second}, and must be enabled for that node. Run `pvesm set {storage} --disable 0 --nodes {first},{second}`.
      images: The storage does not allow VM disks. Edit it and tick “Disk image” under “Content”, or run `pvesm set {storage} --content images,rootdir`.
    hints:
      - "On one node: `pvesm add zfspool {storage} --pool {pool} --content images,rootdir --sparse 1`"
    done: One storage entry refers to the local pool of each node.
  guest:
    title: Create a guest
    task: Create guest {vmid} on {home} with its disk on `{storage}`, and start it. A VM without an operating system will do.
    warnings:
      other-storage: The disk is on another storage. Move it with `qm disk move {vmid} DISK {storage} --delete`, or for a container with `pct move-volume {vmid} rootfs {storage} --delete`.
      skipped: The disk is excluded from replication, so a failover would not find it. Reset the step and create the guest without “Skip replication” (`replicate=0`).
      other-node: The guest runs on {target}, but the next steps need it on {home}. Migrate it there, or reset the step.
    hints:
      - "On {home}: `qm create {vmid} --name web --memory 1024 --scsi0 {storage}:4 --net0 virtio,bridge=vmbr0`, then `qm start {vmid}`. If the guest exists already, only start it."
    done: So far, the disk exists on one node only.
  replication:
    title: Replicate the guest
    task: Replicate guest {vmid} to {target} at least every 15 minutes, and wait for the first run.
    warnings:
      fails: The last run failed. `pvesr status` on {home} shows why. Remove the cause, then run `pvesr schedule-now {job}`.
      disabled: The job is disabled. Run `pvesr enable {job}`.
      rare: The job works, but its schedule has pauses of more than 15 minutes. Run `pvesr update {job} --schedule '*/5'`.
    hints:
      - "On {home}: `pvesr create-local-job {job} {target} --schedule '*/5'`. If the job exists already, wait for its next run."
    done: A failover now loses only what was written since the last run.
  ha:
    title: Put the guest under HA
    task: Add guest {vmid} as an HA resource in the state `started`.
    warnings:
      error: HA has given up on the guest. Run `ha-manager set {guest} --state disabled`, remove the cause, and then set the state `started`.
      stopped: The resource has another requested state. Run `ha-manager set {guest} --state started`.
    hints:
      - "On one node: `ha-manager add {guest} --state started`"
    done: HA now restarts the guest on the other node after a failure.
  failover:
    title: Test the failover
    task: Cut the power to {home}, and wait until the guest runs on {target}. Allow about four minutes.
    hints:
      - Cut the power without a shutdown. Then watch `ha-manager status` on {target}.
    done: The remaining node and the QDevice kept quorum, and HA started the guest from its replica.
