title: Update and reboot a node
intro: PMX1 is due for updates and a reboot. VM 100 and container 101 run on it. A strict node affinity rule lets HA choose only nodes that have a copy of the disk.
steps:
  check:
    title: Check the cluster
    task: Make sure that all votes are present and replication works. Find out which guests HA manages.
    hints:
      - "On PMX1: `pvecm status`, `pvesr status` and `ha-manager status`"
    questions:
      stays:
        question: Which guest will maintenance mode leave on PMX1?
        options:
          vm: VM 100
          container: Container 101
          none: Neither
        why: Maintenance mode moves only HA resources, and container 101 is not one.
  empty:
    title: Move the guests away
    task: Turn on maintenance mode with `ha-manager crm-command node-maintenance enable PMX1`. Migrate the remaining guest to PMX2 yourself.
    warnings:
      early: PMX1 rebooted before its guests had moved, so they were down. Reset the step and move them first.
    hints:
      - "On PMX1: `ha-manager crm-command node-maintenance enable PMX1` and `pct migrate 101 PMX2 --restart`"
    done: Both guests run on PMX2. A VM can move while it runs, whereas a container has to restart.
  update:
    title: Update and reboot
    task: Run `apt update` and `apt full-upgrade` on PMX1. The page Updates is not simulated, and there are no newer packages. Then reboot PMX1 and let time run until it is back.
    warnings:
      both: PMX2 is down, and all guests with it. Reset the step and reboot only PMX1.
      container: Container 101 is stopped, and HA does not manage it. Start it on PMX2 (`pct start 101`), or reset the step.
    hints:
      - "On PMX1: `apt update`, `apt full-upgrade` and `reboot`"
    done: PMX1 is back and still in maintenance mode.
  return:
    title: Bring the guests back
    task: Turn off maintenance mode with `ha-manager crm-command node-maintenance disable PMX1`, and migrate container 101 back to PMX1.
    hints:
      - "On PMX1: `ha-manager crm-command node-maintenance disable PMX1`. Then on PMX2: `pct migrate 101 PMX1 --restart`"
    done: Both guests are back. After maintenance mode, HA returns its resources by itself. Now it is the turn of PMX2.
names:
  node:
    label: Node to update
    hint: Its name in the resource tree
  replica:
    label: Target node
    hint: With replication, the job’s Target
  guest:
    label: Guest ID
    hint: From the list above, one after the other
  ct:
    label: Container without HA
    hint: Its ID from pct list
  resource:
    label: HA resource
    hint: The same guest, as in its “service” line
  copies:
    label: Nodes with a copy
    hint: The guest’s node and each of its targets
  rule:
    label: HA rule or group
    hint: Its name in the list of rules
  resources:
    label: Resources of this rule
    hint: Its whole line “resources”, unchanged
variants:
  trio-8-4: { label: Three nodes with Proxmox VE 8.4 }
  pair-8-4: { label: Proxmox VE 8.4 on two nodes without a QDevice }
  strict-rule: { label: A strict HA rule }
  loose-rule: { label: An HA rule that allows a node without a replica }
  more-guests: { label: Several running and stopped guests }
  ceph: { label: Ceph }
  ceph-degraded: { label: Ceph with a failed disk }
  failing-job: { label: A failing replication job }
  node-down: { label: A node that is offline }
  no-cluster: { label: A single node without a cluster }
  keep-apart: { label: 'A rule that keeps guests apart' }
  keep-apart-trio: { label: 'Guests kept apart on three nodes' }
  pinned: { label: 'A rule that allows only this node' }
  pinned-trio: { label: 'A rule that allows one of three nodes' }
  pinned-8-4: { label: 'An HA group that allows only this node' }
