title: Build a Ceph cluster
intro: Ceph needs monitors to keep track, and OSDs to store the data. Create both on three nodes, and then a pool for VM disks. `ceph -s` shows your progress.
onHardware: Run `pveceph install` on each node first. Creating an OSD erases the disk. Plan for a dedicated network of at least 10 Gbit/s and enterprise SSDs; consumer SSDs make synchronous writes slow. Do not share a Corosync network with Ceph, as this lab does for lack of another.
steps:
  monitors:
    title: Create the monitors
    task: Configure Ceph on PMX1 with the storage network 10.10.20.0/24, which Ceph calls its public network. PMX1 has 10.10.20.11 in it. Then give each node a monitor. In the terminal, begin with `pveceph init`.
    warnings:
      network: Ceph was configured for another network. Reset the step and choose 10.10.20.11/24 as the public network, or run `pveceph init --network 10.10.20.0/24`.
    hints:
      - You configure Ceph once for the whole cluster, but create a monitor for each node. The dialog creates the first monitor too; the command does not.
      - "On PMX1: `pveceph init --network NETWORK`. Then on each node: `pveceph mon create`"
    done: Two of the three monitors form a majority, so one may fail. Ceph cannot store anything yet, and warns “OSD count 0”.
  disks:
    title: Create the OSDs
    task: On each node, create an OSD on `/dev/nvme0n1`. In the terminal, use `pveceph`.
    warnings:
      first-disk: The OSD of PMX1 is on another disk. Create one on `/dev/nvme0n1` there too, or reset the step.
      second-disk: The OSD of PMX2 is on another disk. Create one on `/dev/nvme0n1` there too, or reset the step.
      third-disk: The OSD of PMX3 is on another disk. Create one on `/dev/nvme0n1` there too, or reset the step.
    hints:
      - An OSD is created on the node that has the disk, so repeat this for each of the three nodes.
      - "`pveceph osd create /dev/nvme0n1`"
    done: "`ceph osd tree` now shows an OSD on every node, so Ceph can put each copy on a different node. It has also created `.mgr`, where it keeps its own management data."
  pool:
    title: Create a pool
    task: VM disks go into a Ceph pool, which sets the number of copies. Create the pool vm_nvme. It should keep three copies and accept writes while at least two are available. In the terminal, use `pveceph`.
    warnings:
      other-size: The pool has other settings. Edit it and set “Size” to 3 and “Min. Size” to 2, or run `pveceph pool set vm_nvme --size 3 --min_size 2`.
    hints:
      - The two numbers are called “Size” (`size`) and “Min. Size” (`min_size`).
      - "`pveceph pool create NAME --size 3 --min_size 2`"
    done: "All placement groups are “active+clean”: they are usable and have all their copies. Ceph confirms a write only after three nodes have stored it."
mistake:
  title: All disks in one node
  task: PMX1 has three free disks, so someone creates all three OSDs there.
  done: The pool accepts no writes. Ceph keeps only one copy per node, and one copy is fewer than `min_size` demands.
wayBack:
  title: Spread them over the nodes
  task: Give PMX2 and PMX3 an OSD each. There is nothing else to do.
  done: Ceph creates the missing copies by itself. Give each node the same capacity, because the smallest one limits the pool.
