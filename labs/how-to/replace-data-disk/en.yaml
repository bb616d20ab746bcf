title: Replace a data disk
intro: PMX1 reports that its pool `tank` is degraded. A new disk with the serial number SSD960-103 is already in a free bay.
steps:
  check:
    title: Identify the disk
    task: Find out which disk of `tank` on PMX1 has failed.
    hints:
      - The pool’s status names each disk by its model and serial number.
      - "On PMX1: `zpool status tank`, `smartctl -H /dev/disk/by-id/ata-SSD960-102`, then `lsblk -d -o NAME,SIZE,SERIAL`"
    questions:
      serial:
        question: Which serial number does the failed disk have?
        options:
          first: SSD960-101
          second: SSD960-102
          third: SSD960-103
        why: ZFS lists this disk as `FAULTED`. The other one now holds the only copy of the data.
  replace:
    title: Replace it
    task: Replace the failed disk with `/dev/disk/by-id/ata-SSD960-103` by using `zpool replace`, and wait for the resilver.
    warnings:
      added: You have added the disk as a vdev of its own, which has no redundancy. Remove it with `zpool remove`, or reset the step.
    hints:
      - "`zpool replace` takes the pool, the old disk and the new disk."
      - "On PMX1: `zpool replace tank ata-SSD960-102 /dev/disk/by-id/ata-SSD960-103`, then `zpool wait -t resilver tank`"
    done: ZFS has copied the data to the new disk and dropped the old one from the pool.
  verify:
    title: Verify the pool
    task: Scrub `tank` with `zpool scrub` and read the result.
    hints:
      - "On PMX1: `zpool scrub -w tank`, then `zpool status tank`"
    done: Every block on both disks matches its checksum.
names:
  node:
    label: Node of the pool
    hint: As in the tree of the web interface
  pool:
    label: Pool
    hint: On the node’s page Disks → ZFS
  old:
    label: Old disk
    hint: Name or long number as `zpool status` prints it, without the `-part1` or `1` that the web interface adds
  new:
    label: New disk
    hint: Its name in /dev/disk/by-id
  oldDevice:
    label: Device name of the old disk
    hint: Without /dev/, as in the column NAME above
  guest:
    label: Guest ID
    hint: One guest after the other
  stopped:
    label: ID of the stopped guest
  ct:
    label: Container ID
    hint: One container after the other
  replica:
    label: Target node
    hint: The node with the guest’s replica
  state:
    label: State that you noted
    hint: Either started or stopped
variants:
  no-hot-swap: { label: 'No hot-swap bays, two nodes without a QDevice' }
  zfs-root: { label: The boot pool of a ZFS root }
  no-bay: { label: No free disk bay }
  vanished: { label: A dead disk that is no longer listed }
  resilver-running: { label: A resilver that is still running }
  used-disk: { label: A new disk that is not empty }
  single-disk: { label: A pool without redundancy }
  single-disk-no-bay: { label: No redundancy and no free bay }
  raidz2-named-rpool: { label: A RAIDZ2 of whole disks named rpool }
  reseated: { label: A disk that was only loose }
  faulted-cable: { label: A disk that is FAULTED because of its cable }
  hot-spare: { label: A hot spare in use }
  lvm-disk: { label: A failing disk with LVM }
  suspended: { label: A pool that has lost too many disks }
