title: Build a Ceph cluster
intro: Create monitors, OSDs and a pool, and follow your progress in the status of Ceph (`ceph -s`).
onHardware: Run `pveceph install` on each node first. Creating an OSD erases the disk. Plan for a dedicated network of at least 10 Gbit/s and enterprise SSDs; consumer SSDs make synchronous writes slow.
steps:
  monitors:
    title: Create the monitors
    task: Ceph is installed but not configured. Configure it on PMX1 with the public network 10.10.20.0/24, in which PMX1 has 10.10.20.11. Then give each node a monitor. In the terminal, begin with `pveceph init`.
    warnings:
      network: Ceph was configured for another network. Reset the step and choose 10.10.20.11/24 as the public network, or run `pveceph init --network 10.10.20.0/24`.
    hints:
      - You configure Ceph once for the whole cluster, but create a monitor for each node. The dialog creates the first monitor too; the command does not.
      - "On PMX1: `pveceph init --network NETWORK`. Then on each node: `pveceph mon create`"
    done: "Two of the three monitors form a majority. Ceph cannot store anything yet: “OSD count 0”."
  disks:
    title: Create the OSDs
    task: On each node, create an OSD (object storage daemon) on `/dev/nvme0n1`. In the terminal, use `pveceph`.
    warnings:
      first-disk: The OSD of PMX1 is on another disk. Create one on `/dev/nvme0n1` there too, or reset the step.
      second-disk: The OSD of PMX2 is on another disk. Create one on `/dev/nvme0n1` there too, or reset the step.
      third-disk: The OSD of PMX3 is on another disk. Create one on `/dev/nvme0n1` there too, or reset the step.
    hints:
      - An OSD is created on the node that has the disk, so repeat this for each of the three nodes.
      - "`pveceph osd create /dev/nvme0n1`"
    done: The OSD tree (`ceph osd tree`) now shows one OSD per host. CRUSH distributes the copies across these hosts. With the third OSD, Ceph has created the pool `.mgr` for its own data.
  pool:
    title: Create a pool
    task: Create the Ceph pool vm_nvme. It should keep three copies and accept writes while at least two are available. In the terminal, use `pveceph`.
    warnings:
      other-size: The pool has other settings. Edit it and set “Size” to 3 and “Min. Size” to 2, or run `pveceph pool set vm_nvme --size 3 --min_size 2`.
    hints:
      - The two numbers are called “Size” (`size`) and “Min. Size” (`min_size`).
      - "`pveceph pool create NAME --size 3 --min_size 2`"
    done: All placement groups are active+clean. Ceph acknowledges a write only after three nodes have stored it.
mistake:
  title: All disks in one node
  task: PMX1 has three free disks, so someone creates all three OSDs there.
  done: The pool does not accept a single byte. Two copies in the same server would be lost with it, so CRUSH puts only one there, and one is less than `min_size`.
wayBack:
  title: Spread them over the nodes
  task: Give PMX2 and PMX3 an OSD each. There is nothing else to do.
  done: "Ceph rebalances automatically. Still, give each node the same capacity: the smallest node limits the pool."
