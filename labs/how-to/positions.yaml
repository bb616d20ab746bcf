# The checks and steps that each guide had in 1.0.0, by their English titles, and questions by their ids. A reader's
# answers and ticks are stored under their positions in these lists, so never add, remove or move a line.
# - If you reword a title, reword it here too.
# - If you remove a check or step, or the reader has to do it again because it now asks for more, replace it with `~`.
# Whatever else a listed guide has is stored under its English title. Other guides use the page's order.

# The shared final check, which follows a guide's own checks.
verify:
  - Are all votes present?
  - Is every Corosync link connected?
  - Does every node answer on the LAN?
  - Is HA ready on every node?
  - Does every HA guest have a current replica?
  - ~
guides:
  add-corosync-link:
    check:
      - Are all nodes and votes present?
      - How many links does Corosync have?
      - Do the nodes reach each other in the second network?
      - release
    step:
      - Disarm HA
      - Stop the HA services
      - Check that HA is off
      - Edit a copy of corosync.conf
      - Compare the copy with the original
      - Activate the copy
      - Check both links
      - Arm HA again
      - Start the HA services again
  add-node:
    check:
      - Are all nodes of the cluster online?
      - qdevice
      - links
      - Is the new node empty?
      - Does the new node answer on Corosync link 0?
      - Does it answer on link 1 too?
      - release
    step:
      - Remove the QDevice
      - Join the cluster
      - Refresh the SSH keys
      - Create the missing pools
      - Allow the storage on the new node
      - Replicate the guests
      - Extend the HA rules
  after-failover:
    check:
      - rescue
      - Where is the guest now?
      - Will the failed node run again?
      - system
    step:
      - Disable the replication jobs
      - Make HA ignore the guests
      - Switch the failed node on
      - Rename the old disks
      - Resume replication
      - Check the replication
      - Migrate the guest back
      - Hand the guest back to HA
      - Clone the old disk
      - Mount the Windows partition
      - Mount the Linux partition
      - Copy the missing files
      - Delete the old disks
  back-up-and-restore:
    check:
      - restore
      - whereabouts
      - Is that node down, and does yours have quorum?
      - Is it the right guest, and does nothing stand in the way?
    step:
      - Check the storages
      - Back up the guest
      - Find the backup in the list
      - Check the replication
      - Look up the guest’s HA state
      - Shut the guest down
      - Free the guest’s ID
      - Restore the backup
      - Start the guest
  build-cluster:
    check:
      - ports
      - Are both servers empty?
    step:
      - Install Proxmox VE on both servers
      - Install Debian on the third machine
      - Give the direct cables their addresses
      - Join the LAN ports in a bond
      - Ping through each direct cable
      - Choose the repositories and update
      - Check the clocks
      - Create the cluster
      - Join the second node
      - Prepare the QDevice host
      - Add the QDevice
      - Create the pools
      - Add the storage
      - Send replication through its own cable
      - Create a test VM
      - Replicate the VM
      - Migrate the VM there and back
      - Turn on HA
      - Schedule a backup
      - Pull each direct cable
      - Arm HA again
      - Test a failover
      - Test fencing
      - Monitor replication
  change-corosync-address:
    check:
      - Are all nodes and votes present?
      - Can another link carry the cluster meanwhile?
      - Does Ceph use the old address?
      - release
    step:
      - Disarm HA
      - Stop the HA services
      - Check that HA is off
      - Look for the address in /etc/hosts
      - Change the card’s address
      - Ping the new address
      - Edit a copy of corosync.conf
      - Compare the copy with the original
      - Activate the copy
      - Restart Corosync
      - Check the links
      - Arm HA again
      - Start the HA services again
  clear-ha-error:
    check:
      - Which state does HA show for the guest?
      - start-error
      - origin
      - release
      - replicas
    step:
      - Disable the resource
      - Empty the CD drive
      - Fix the cause
      - Protect the data on the failed node
      - Detach the disks that have no replica
      - Move the guest to a node with its disks
      - Give the guest a restricted group
      - Give the guest a strict rule
      - Start the resource
  free-full-pool:
    check:
      - full
      - space
      - Which snapshots would free the space?
      - Does a guest or a replication job depend on them?
    step:
      - Find the large files on the system disk
      - Find the large files in the pool
      - Delete ISO images and backups
      - Release the reservation
      - Check that there is space again
      - Restart pve-cluster
      - Delete the snapshots
      - Resume the guests
  grow-pool:
    check:
      - Is it a healthy data pool?
      - growth
      - vdevs
      - Can this release widen a RAIDZ?
      - Is the new disk empty?
      - Is the second new disk empty too?
    step:
      - Do a dry run
      - Add the mirror
      - Widen the RAIDZ
      - Turn a single disk into a mirror
      - Let the pool grow with its disks
      - Scrub the pool
      - Replace each disk
      - Repeat this on the replication targets
  move-to-new-pool:
    check:
      - Does a node boot from this pool?
      - ~
      - Will the data fit on the new pool?
      - Is every disk attached to its guest?
      - Does replication work?
      - move
      - How many nodes are there?
      - Is every disk replicated?
      - Can either node run all the guests?
    step:
      - Back up the guests
      - Create the new pool
      - Add the new storage
      - Make HA ignore the guest
      - Shut the guest down if necessary
      - Move the disks
      - Start the guest again
      - Replicate the new disks
      - Hand the guest back to HA
      - Delete the old disks
      - ~
      - Remove the old storage
      - Destroy the old pool
      - Make HA ignore all guests
      - Migrate the guests to the other node
      - ~
      - Destroy this node’s pool
      - Create the pool again
      - Replicate the guests to the new pool
      - Hand the guests back to HA
      - Repeat for the second node
  network-maintenance:
    check:
      - pause
      - release
    step:
      - Take one VM or container out of HA for a while
      - Hand the guest back to HA
      - Note the Corosync links
      - Disarm HA
      - Stop the HA services
      - Check that HA is off
      - Do the work
      - Check links and votes
      - Arm HA again
      - Start the HA services again
  node-down:
    check:
      - Does anything on the node still answer?
      - member
      - power
      - quorum
      - ha
    step:
      - Repair the LAN
      - Bring the node back
      - Try to switch the node on
      - Cut the node’s power
      - Override the quorum
      - Wait for HA
      - Start the stopped guest
      - Clear the error
      - Start the guest by hand
      - Keep the failed node off
  rejoin-node:
    check:
      - member
      - lan
      - Does the cluster’s configuration still name the node?
      - What does the affected node itself say?
    step:
      - Protect guests that have failed over
      - Repair the LAN
      - Read the log
      - Compare corosync.conf and the key
      - Check the Corosync addresses
      - Ping each Corosync link
      - Restart the cluster services
      - Start the HA services
      - Restart the status daemon
      - Put the guests back in order
  remove-dead-node:
    check:
      - Is the node’s system beyond repair?
      - Is the node silent, and disconnected?
      - left-behind
      - qdevice
      - release
    step:
      - Take the lost guests out of the cluster
      - Delete the replication jobs to the node
      - Take the node out of the HA rules
      - Stop the HA services
      - Remove the node
      - Check the quorum
      - Remove the QDevice
      - Delete the node’s files
      - Start HA again
  repair-replication:
    check:
      - last-sync
      - Is the job’s target in the cluster?
      - job-error
    step:
      - Rename the replica on the target
      - Make room
      - Correct the storage or the disk
      - Repair the connection
      - See whether a job in SYNCING still makes progress
      - Limit the job’s bandwidth
      - Run the job
  replace-boot-disk:
    check:
      - How does the old disk’s name end?
      - Does proxmox-boot-tool manage the boot partitions?
      - Does the healthy disk have the usual partitions?
      - Is the new disk at least as large as the healthy one?
      - bay
      - Does another disk hold a copy of the data?
      - Is the new disk empty?
    step:
      - Take the old disk offline
      - Swap the disks
      - Copy the partition table
      - Replace the ZFS partition
      - Install the boot loader
      - Remove the old disk
  replace-data-disk:
    check:
      - What is the pool’s state?
      - How does the old disk’s name end?
      - disk-fault
      - bay
      - Does another disk hold a copy of the data?
      - Is the new disk empty?
    step:
      - Bring the disk back online
      - Take the old disk offline
      - Swap the disks
      - Replace the disk in the pool
      - Wait for the resilver
  replace-qdevice:
    check:
      - qdevice-task
      - Are all nodes online?
    step:
      - Start the client on the nodes
      - Make the QDevice host reachable
      - Install the service on the QDevice host
      - Allow root to log in there
      - Install the client on every node
      - Remove the old QDevice
      - Set up the new QDevice
      - Restart the service on the QDevice host
      - Wait for the vote
  set-up-alerts:
    check:
      - Do you have a mail server outside the cluster?
      - Does the cluster have quorum?
    step:
      - Add the mail server as an SMTP target
      - Send a test message
      - Tick the target in the default-matcher
      - Check the service that reports failed disks
      - Monitor the QDevice’s vote
  shut-down-cluster:
    check:
      - Does the cluster have quorum?
      - ceph
      - Is Ceph healthy?
    step:
      - Note the running guests
      - Shut down the guests
      - Set Ceph’s flag noout
      - Stop the local resource managers
      - Stop the cluster resource managers
      - Shut down the nodes
      - Switch everything on
      - Clear Ceph’s flag
      - Start the guests
  start-from-replica:
    check:
      - Is the failed node off, and will it stay off?
      - ha-hold
      - size
      - replicas
    step:
      - Disable the guest’s replication jobs
      - Make HA ignore the guest
      - Move the configuration
      - Detach the disks that have no replica
      - Start the guest
      - Resume replication to the other nodes
  start-without-quorum:
    check:
      - Does the running node have quorum?
      - Does a missing node answer a ping?
      - Is every missing node off, and will it stay off?
      - qdevice
    step:
      - Remove the QDevice’s vote
      - Lower the expected votes
      - Start the guests
      - Bring the nodes back once they are repaired
      - Restore the QDevice’s vote
      - Clear any error
  unlock-guest:
    check:
      - Is a task still working on the guest?
      - lock
    step:
      - Read why the task failed
      - Look for the VM on the other nodes
      - Remove the lock
      - Repeat the restore or rollback
      - Delete the broken snapshot
      - Start the guest
  update-node:
    check:
      - Are all nodes and votes present?
      - Are the node’s replication jobs in order?
      - size
      - qdevice
      - release
      - ceph
      - Is Ceph healthy?
      - Do the HA rules fit the replicas?
    step:
      - See which guests can move
      - Give each replicated HA guest a rule
      - Give each replicated HA guest a group
      - Turn on maintenance mode
      - Migrate the remaining guests
      - Count the votes once more
      - Stop HA on the other node
      - Set Ceph’s flag noout
      - Update and reboot
      - Wait for the node
      - Start HA on the other node
      - Clear Ceph’s flag
      - Turn off maintenance mode
      - Migrate the other guests back
