title: Build and test a dual-node cluster
intro: The management network is `192.0.2.0/24`, and the Corosync networks are `10.10.10.0/24` and `10.10.20.0/24`. Addresses end in `.11` on PMX1 and `.12` on PMX2. The host `zeuge` (German for “witness”) has `192.0.2.20`. The disks `/dev/nvme0n1` and `/dev/nvme1n1` are suitable for the pool; in `/dev/disk/by-id`, they are `nvme-A` and `nvme-B`. The root password is `proxmox`.
steps:
  cluster:
    title: Cluster with two Corosync links
    task: PMX1 and PMX2 form the cluster `{cluster}` with two connected Corosync links.
  qdevice:
    title: QDevice as the third vote
    task: A QDevice on `zeuge` provides the third vote.
  pools:
    title: ZFS mirror on both nodes
    task: Both nodes have a healthy mirror pool `{pool}`.
  storage:
    title: ZFS pool as storage
    task: The pool is active on both as the storage `{storage}`.
  vm:
    title: VM on ZFS
    task: VM {vmid} has booted and has its disk on `{storage}`.
  replication:
    title: Scheduled replication
    task: The VM replicates successfully at least every {minutes} minutes.
  ha:
    title: VM as an HA resource
    task: HA manages the VM in the state `started`.
  failover:
    title: Failover after a power cut
    task: A failover after a power cut has succeeded. The failed node was not the HA master.
  master-failover:
    title: Failover of the HA master
    task: A failover after a power cut has succeeded. The failed node was the HA master.
  rescue:
    title: Rescue of unreplicated data
    task: The failed node is back, and the unreplicated data from one failover is in a dataset of its own in `{pool}`.
