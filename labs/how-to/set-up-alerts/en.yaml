title: Set up alerts
intro: The simulator sends no mail, so this lab practises the rest of the guide. You make sure that both nodes notice a failed disk, and find the only sign of a failed QDevice.
steps:
  zed:
    title: Start the ZFS Event Daemon
    task: The service `zfs-zed` reports failed disks, but it is off on one node. Start it there, and make it start at boot.
    hints:
      - "`systemctl status zfs-zed` shows on each node whether it runs."
      - "On PMX2: `systemctl enable --now zfs-zed`"
    done: The service that reports failed disks now runs on both nodes.
  silent:
    title: Let the QDevice fail
    task: Stop the service `corosync-qnetd` on the QDevice host `zeuge`. Then read the votes on PMX1.
    hints:
      - Leave both nodes running, and give them a few seconds to notice.
      - "On zeuge: `systemctl stop corosync-qnetd`. On PMX1: `pvecm status`"
    warnings:
      members: A node is missing from the cluster. Only the QDevice should fail.
    questions:
      sign:
        question: No message reports this failure. Which line must your monitoring watch to find it?
        options:
          quorate: "`Quorate`"
          total: "`Total votes`"
          expected: "`Expected votes`"
        why: The cluster still expects three votes and keeps its quorum. Only the total falls from 3 to 2.
  repair:
    title: Bring the third vote back
    task: Start `corosync-qnetd` on `zeuge` again, and check the votes on PMX1.
    hints:
      - "On zeuge: `systemctl start corosync-qnetd`. On PMX1: `pvecm status`"
    done: All three votes are back, so a node may fail again.
variants:
  no-mail-server: { label: no mail server outside the cluster }
  no-quorum: { label: node without quorum }
