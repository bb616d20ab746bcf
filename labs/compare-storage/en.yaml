title: What does a usable terabyte cost?
intro: Assume that a server with {disks} SSDs of {diskTb} TB costs {serverEuros} euros. Compare the usable space of ZFS on two such servers with Ceph on three.
onHardware: Use the prices from your own quote, and add power, maintenance and the time it takes to learn Ceph.
steps:
  ceph:
    title: Ceph on three servers
    task: Calculate the usable capacity. Ceph keeps three copies, one per server, and warns at {nearfull} % usage.
    hints:
      - First add up all disks, then divide by the copies.
      - "Usable: 3 · {disks} · {diskTb} TB / 3. Warning threshold: {nearfull} % of that."
    questions:
      usable:
        question: How much space is available to your VMs?
        why: A third of everything, which is just the disks of one server.
        errors:
          raw: That is the raw space of all disks.
          two-copies: That would be two copies.
      nearfull:
        question: At how much stored data does Ceph warn?
        why: Add capacity before you reach this threshold.
    done: "Plan with the second figure. And if a node fails, the others do not get fuller: with three nodes, the third copy has nowhere else to go."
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
    done: Four copies of everything. Guests that need no replication take only two, and you decide that per guest.
  price:
    title: Calculate the cost per terabyte
    task: For Ceph, add {networkEuros} euros for fast switches and network cards. The dual node uses your existing network.
    hints:
      - (number of servers · server price + network) / usable capacity
    questions:
      ceph:
        question: How many euros does a usable terabyte cost with Ceph?
        why: Three servers and the network.
        errors:
          no-network: The network is missing.
      zfs:
        question: How many euros does it cost with ZFS on two servers?
        why: The QDevice runs on an old computer and costs nothing.
        errors:
          no-replicas: That would be the cost without replication.
    done: The cost per terabyte is similar. What matters is the upfront cost and whether you can afford to lose minutes of data.
