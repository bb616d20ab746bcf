title: A server is unreachable
intro: You are on call. Every minute counts, but so does the data.
from: Monitoring
steps:
  ticket:
    task: 'CRITICAL: `{vmName}` (VM {vm}, normally on {a}) has not responded for several minutes. Restore the service and lose as little data as you can.'
    hints:
      - 'First establish whether {a} is still running, which node holds the configuration of the VM (`{b}# pvesh get /cluster/resources --type vm`), and where its disk is (`{b}# zfs list`).'
variants:
  dead-node:
    label: The node was dead, and the VM was not in HA.
    cause: '{a} has a hardware fault. The VM is replicated but is not an HA resource, so nothing started it on {b}.'
    fix: Make sure that {a} is off. Disable the replication job, which would otherwise overwrite the newer data on {a} when that node returns. Then move the configuration to {b} and start the VM from its replica. It lacks the data since the last replication.
    trap: A new disk is quick to create, but it is empty. The data is already in the replica on {b}.

  isolated-node:
    label: The node was running, but off the network.
    cause: All network cables of {a} had been pulled. From {b} the node looked dead, but it kept running, and so did the VM.
    fix: Check the console before you declare a node dead. Here it is enough to have the cables reseated.
    trap: If you move the configuration and start the replica, the VM runs twice and its data diverges.

  no-replica:
    label: HA had moved the VM without its disk.
    cause: After {a} lost power, HA moved the VM to {b}. It had never been replicated, so its disk was missing there and the resource went into the `error` state.
    fix: Set the resource to `disabled`, move the configuration back to the node with the disk, and set the resource to `started`. Then set up replication.
    trap: A new disk on {b} turns the resource green again, but the VM is empty.
wrongCauses:
  pool-suspended: The pool of the VM had suspended all I/O.
  no-quorum: The QDevice was down, so quorum was lost.
  backup-lock: A stuck backup was keeping the VM locked.
