title: What does a usable terabyte cost?
intro: Ceph needs a third server and a fast network, so is its space more expensive? Compare ZFS on two servers with Ceph on three. Each server has {disks} SSDs of {diskTb} TB and costs {serverEuros} euros.
onHardware: Use the prices from your own quote, and add power, maintenance and the time it takes to learn Ceph.
steps:
  ceph:
    title: Ceph on three servers
    task: Calculate the usable capacity. Ceph keeps three copies, one per server, and warns at {nearfull} % usage. It should stay below that even after a disk has failed. Allow {uneven} % for disks that fill unevenly.
    hints:
      - All disks together, divided by the copies, give the usable space. The other two answers are shares of it.
      - "Usable: 3 · {disks} · {diskTb} TB / 3. Warning threshold: {nearfull} % of that. After a disk failure: {nearfull} % of ({disks} − 1) · {diskTb} TB, divided by (100 % + {uneven} %)."
    questions:
      usable:
        question: How much space is available to your VMs, before any reserve?
        why: Three copies leave a third of the total, which equals the disks of one server.
        errors:
          raw: That is the space of all disks, before you allow for the copies.
          two-copies: That would be right for two copies, but Ceph keeps three.
      nearfull:
        question: At how much stored data does Ceph warn?
        why: When the warning comes, it is already too late to heal a failed disk.
      healable:
        question: How much data may you store, so that Ceph can heal a failed disk without a warning?
        why: Each server holds one whole copy, so that copy must fit on the server’s remaining disks.
        errors:
          all-disks: That counts the failed disk too.
          even-fill: That would be right if all disks filled evenly.
    done: Plan with the last figure, and not with the warning threshold. With three servers, Ceph can rebuild a disk’s copies only within the same server.
  zfs:
    title: ZFS on two servers
    task: Calculate the usable capacity when each server mirrors its disks and every guest is replicated.
    hints:
      - Count how many disks hold each block.
      - 2 · {disks} · {diskTb} TB / 4
    questions:
      usable:
        question: How much space is available to your VMs in total?
        why: Mirroring halves the raw space, and replication halves it again.
        errors:
          mirrors-only: That accounts for the mirrors, but not the replicas.
    done: The dual node keeps four copies of each block, and you should fill its pools to no more than {zfsFill} %. A guest that you do not replicate needs only two, but it cannot fail over.
  price:
    title: Calculate the cost per terabyte
    task: For Ceph, add {networkEuros} euros for fast switches and network cards. The dual node needs only direct cables, whose cost you can ignore.
    hints:
      - (number of servers · server price + network) / usable capacity
    questions:
      ceph:
        question: How many euros does a usable terabyte cost with Ceph?
        why: Divide the price of three servers and the network by the usable capacity.
        errors:
          no-network: The network is missing.
      zfs:
        question: How many euros does it cost with ZFS on two servers?
        why: Divide the price of two servers by the usable capacity. The QDevice runs on an old computer and costs nothing.
        errors:
          no-replicas: That would be the cost without replication.
    done: The cost per terabyte is similar. If you count only the space that you may fill, it is about {cephAllowedEuros} euros with Ceph and {zfsAllowedEuros} with ZFS. What matters is the upfront cost and whether you can afford to lose minutes of data.
