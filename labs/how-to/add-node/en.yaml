title: Add or replace a node
intro: PMX2 is the only node left in its cluster and runs VM 100 without HA. The replacement server PMX1 is freshly installed.
steps:
  join:
    title: Join the cluster
    task: Join PMX1 to the cluster of PMX2 (192.0.2.12, root password “proxmox”). PMX1 uses 10.10.10.11 for link 0 and 10.10.20.11 for link 1.
    hints:
      - "On PMX1: `pvecm add 192.0.2.12 --link0 10.10.10.11 --link1 10.10.20.11`"
    done: PMX1 now has the configuration of the cluster, but no pool and no guest data.
  pool:
    title: Create the pool
    task: On PMX1, create the pool `tank` as a mirror of `nvme0n1` and `nvme1n1`. Do not add a storage, because the cluster already has one for this pool.
    hints:
      - "On PMX1: `zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B`"
  storage:
    title: Extend the storage
    task: The storage `vmdata` is restricted to PMX2. Allow it on both nodes.
    warnings:
      old: The new list replaces the old one, so it must also name PMX2.
    hints:
      - "On PMX2: `pvesm set vmdata --nodes PMX2,PMX1`"
  replicate:
    title: Replicate the VM
    task: Create a replication job for VM 100 with the target PMX1, and wait for its first run.
    hints:
      - "On PMX2: `pvesr create-local-job 100-2 PMX1`"
    done: VM 100 can now run on either node. Two nodes also need a QDevice to survive a failure.
names:
  node:
    label: Existing node
    hint: Any node under Datacenter → Cluster
  address:
    label: IP address of the existing node
    hint: Its “ip” in the first check
  new:
    label: New node
    hint: Its name in its own web interface
  link0:
    label: Its address for link 0
    hint: On the new node under System → Network
  link1:
    label: Its address for link 1
    hint: On the new node under System → Network
  port0:
    label: Existing node’s interface for link 0
    hint: In the list above, the one with its “ring0_addr”
  port1:
    label: Existing node’s interface for link 1
    hint: In the list above, the one with its “ring1_addr”
  storage:
    label: Storage
    hint: Its name in the list of storages
  nodes:
    label: Its current nodes
    hint: Its line “nodes”, without removed nodes
  pool:
    label: Pool
    hint: The line “pool”, up to the first slash
  dataset:
    label: Dataset
    hint: The whole line “pool”
  disk1:
    label: First empty disk
    hint: The page Disks shows which are unused
  disk2:
    label: Second empty disk
    hint: Its name in the list above
  job:
    label: New replication job
    hint: Guest ID, a hyphen and an unused number
  rule:
    label: HA rule or group
    hint: Its name in the list above
  resources:
    label: Resources of this rule
    hint: Its whole line “resources”, unchanged
  allowed:
    label: Its current nodes
    hint: Its line “nodes”
variants:
  ha-group:
    label: HA group on Proxmox VE 8.4
  one-link:
    label: One Corosync link
  two-guests:
    label: Guests on several nodes
  no-cluster:
    label: Single node without a cluster
  has-guests:
    label: New node that has guests
  loose-cable:
    label: New node with a broken link
  replacement:
    label: Dead node that has not been removed
  shared-rule: { label: 'HA rule with several guests' }
  crossed-cables: { label: 'New node with crossed cables' }
  first-link-down: { label: 'New node without link 0' }
  nested-dataset: { label: 'Storage on a dataset inside the pool' }
