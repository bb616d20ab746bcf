title: Remove a dead node
intro: PMX1 has failed for good, and HA has recovered VM 100 on PMX2. Remove PMX1 so that a new server can join.
steps:
  check:
    title: Find what refers to the node
    task: Look for guests, replication jobs and HA rules that still name PMX1.
    hints:
      - "On PMX2: `ls /etc/pve/nodes/PMX1/qemu-server /etc/pve/nodes/PMX1/lxc`, `pvesr list` and `cat /etc/pve/ha/rules.cfg`"
    questions:
      left:
        question: What still refers to PMX1?
        options:
          guest: The configuration of a guest
          job: A replication job
          rule: An HA rule
        why: HA has moved the configuration of VM 100. Its job 100-0 now targets PMX1, and the rule `web-nodes` names that node.
  references:
    title: Delete the job and edit the rule
    task: Edit the HA rule `web-nodes` so that it names only PMX2, and delete the replication job 100-0. The target of the job cannot be cleaned up, so use `pvesr delete 100-0 --keep`. Wait until the job has deleted its local snapshots and is gone.
    warnings:
      kept: The rule keeps VM 100 away from nodes without a replica. Reset the step and edit it instead of deleting it.
    hints:
      - "On PMX2: `pvesr delete 100-0 --keep` and `ha-manager rules set node-affinity web-nodes --nodes PMX2`"
  remove:
    title: Remove the node and the QDevice
    task: Remove PMX1 with `pvecm delnode PMX1`. Then run `pvecm qdevice remove`, which refuses to work while a node of the cluster is offline. Finally, stop and disable `corosync-qnetd` on the host `zeuge`. Otherwise PMX1 could get its vote over the LAN, and run VM 100 a second time.
    warnings:
      off: PMX1 must stay off. Reset the step.
    hints:
      - "On PMX2: `pvecm delnode PMX1` and `pvecm qdevice remove`. On zeuge: `systemctl disable --now corosync-qnetd`"
    done: "`CS_ERR_NOT_EXIST` only means that the node was already off. PMX2 now has quorum on its own. Check this after every removal, because it ends an override with `pvecm expected`."
  clean:
    title: Clean up
    task: Copy `/etc/pve/nodes/PMX1` to `/root` and delete the original. Remove the line that ends in `root@PMX1` from `/etc/pve/priv/authorized_keys`.
    warnings:
      running: VM 100 is down or has lost its configuration. Reset the step and delete only the directory of PMX1.
    hints:
      - "On PMX2: `cp -r /etc/pve/nodes/PMX1 /root/`, `rm -r /etc/pve/nodes/PMX1` and `sed -i '/ root@PMX1$/d' /etc/pve/priv/authorized_keys`"
    done: A freshly installed server can now join. Set up the QDevice and replication again afterwards.
names:
  node:
    label: Running node
    hint: The node on which you type the commands
  dead:
    label: Dead node
    hint: Its name under Datacenter → Cluster
  witness:
    label: QDevice host
    hint: As in its shell prompt
  address:
    label: IP address of the dead node
    hint: The address of its web interface
  count:
    label: Number of running nodes
    hint: The line “Nodes” in the output above
  lost:
    label: Guest to give up
    hint: Its ID in the output above
  owner:
    label: Its node
    hint: The dead one, or that in its “service” line
  lostJob:
    label: Job of that guest
    hint: JobID in the list above
  job:
    label: Replication job
    hint: JobID in the list, one after the other
  pausedJob:
    label: Disabled job
  deadRule:
    label: HA rule to delete
  rule:
    label: HA rule or group
    hint: Its name in the list above
  resources:
    label: Resources of this rule
    hint: Its line “resources”, without lost guests
  allowed:
    label: Its other nodes
    hint: Its line “nodes”, without the dead node
variants:
  ha-group:
    label: HA group on Proxmox VE 8.4
  release-7-3:
    label: Proxmox VE 7.3
  four-nodes:
    label: Four nodes with a QDevice and a strict HA rule
  former-ha:
    label: Cluster that no longer has HA resources
  away:
    label: Node that will return
  running:
    label: Node that is still a member
  broken-links:
    label: Running node with broken Corosync links
  guest-with-replica:
    label: Guest without HA on the dead node
  guest-with-backup:
    label: Guest that has only a backup
  two-of-three:
    label: Two of three nodes dead
  qdevice-dead:
    label: Dead node and dead QDevice
  died-during-run:
    label: Node that died during a replication run
  two-of-four:
    label: Two of four nodes dead, with a QDevice
  guest-in-error:
    label: Guest whose HA recovery failed
  expendable-guests: { label: 'VM, container and template to give up' }
  expendable-with-rule: { label: 'Guest to give up, with HA rule and job' }
  expendable-in-error: { label: 'Guest to give up after a failed recovery' }
  rule-for-dead-node: { label: 'HA rule that names only the dead node' }
