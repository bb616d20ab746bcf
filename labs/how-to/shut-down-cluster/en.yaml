title: Shut down and start the cluster
intro: The power to PMX1 and PMX2 will be switched off for electrical work. HA manages VM 100 on PMX1, and must neither move it nor reset a node.
steps:
  guests:
    title: Shut down the guest
    task: Shut down VM 100 and wait until it is off.
    hints:
      - "On PMX1: `qm shutdown 100`"
    done: HA now keeps the VM off, but would still assign it to another node if PMX1 went missing.
  freeze:
    title: Stop the HA services
    task: Stop `pve-ha-lrm` on both nodes. When HA lists the VM as `freeze`, stop `pve-ha-crm` on both.
    hints:
      - "On PMX1: `systemctl stop pve-ha-lrm`. On PMX2: `systemctl stop pve-ha-lrm`. Then on PMX1: `ha-manager status` and `systemctl stop pve-ha-crm`. On PMX2: `systemctl stop pve-ha-crm`"
    done: The watchdogs are released. A frozen guest waits for its own node.
  nodes:
    title: Shut down the nodes
    task: Shut down PMX2 and then PMX1.
    hints:
      - "On PMX2: `poweroff`. Then on PMX1: `poweroff`"
    done: The electrical work can begin.
  start:
    title: Start the cluster
    task: Switch on both nodes and let time run until they are back in the cluster. Then start VM 100.
    hints:
      - "On PMX1: `qm start 100`"
    done: The HA services started at boot, and the VM runs on its own node again.
names:
  node:
    label: Node to work on
    hint: Any node; for a guest, the one it runs on
  guest:
    label: Guest ID
    hint: Each VMID from your list in turn
variants:
  policy-migrate: { label: The shutdown policy “migrate” }
  more-guests: { label: Several running and stopped guests }
  qdevice-down: { label: A failed QDevice }
  no-quorum: { label: A cluster without quorum }
  ceph: { label: Ceph }
  ceph-degraded: { label: Ceph with a failed disk }
