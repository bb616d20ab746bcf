title: Grow a pool
intro: The pools `tank` and `archive` on PMX1 need more room. Three new disks are installed, `ata-SSD960-104` to `ata-SSD960-106`.
steps:
  check:
    title: Read the layout
    task: Look at the size and the vdevs of both pools on PMX1.
    hints:
      - "On PMX1: `zpool list -o name,size,cap,health`, then `zpool status`"
    questions:
      vdev:
        question: What kind of vdev does `tank` consist of?
        options:
          mirror: A mirror
          raidz: A RAIDZ1
          single: A single disk
        why: Its disks are listed below `mirror-0`. Such a pool grows by another mirror.
  mirror:
    title: Add a mirror
    task: Add `ata-SSD960-104` and `ata-SSD960-105` to `tank` as a second mirror. Try `zpool add` with `-n` first.
    warnings:
      stripe: "`tank` now depends on a single disk. Remove that disk with `zpool remove`, or reset the step."
    hints:
      - The word `mirror` must stand before the two disks.
      - "On PMX1: `zpool add -n tank mirror ata-SSD960-104 ata-SSD960-105`, then `zpool add tank mirror ata-SSD960-104 ata-SSD960-105`"
    done: The new space is available at once. Existing data stays on the first mirror.
  raidz:
    title: Widen a RAIDZ
    task: Attach `ata-SSD960-106` to the vdev `raidz1-0` of `archive` with `zpool attach`.
    warnings:
      single: "`archive` now depends on a single disk, and a pool with a RAIDZ cannot give it up again. Reset the step."
    hints:
      - "On PMX1: `zpool attach -w archive raidz1-0 ata-SSD960-106`, then `zpool list -o name,size,cap,health`"
    done: The vdev has four disks and still survives the loss of one.
names:
  node:
    label: Node of the pool
    hint: As in the tree of the web interface
  pool:
    label: Pool
    hint: On the node’s page Disks → ZFS
  new:
    label: New disk
    hint: Its name in /dev/disk/by-id
  second:
    label: Second new disk
    hint: Its name in /dev/disk/by-id
  vdev:
    label: RAIDZ vdev
    hint: Its name in the pool’s status
  single:
    label: Single disk of the pool
    hint: As `zpool status` prints it
variants:
  zfs-root: { label: The boot pool of a ZFS root }
  raidz: { label: A RAIDZ }
  older-raidz: { label: A RAIDZ from an older release }
  refused-attach: { label: A disk that an older RAIDZ has refused }
  raidz-8-4: { label: Widening a RAIDZ on 8.4 }
  raidz2-named-rpool: { label: A RAIDZ2 of whole disks named rpool }
  used-disk: { label: A new disk that is not empty }
  raidz-and-single-disk: { label: A single disk beside a RAIDZ }
  single-disk: { label: Adding disks to a pool without redundancy }
  no-bay: { label: No free bay and no hot swap }
  degraded: { label: A degraded pool }
