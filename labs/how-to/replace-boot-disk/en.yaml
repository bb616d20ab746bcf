title: Replace a boot disk
intro: PMX1 boots from a ZFS mirror, and one of its two disks has failed. A new disk with the serial number SSD960-103 is already in a free bay.
steps:
  check:
    title: Find the healthy disk
    task: Read the state of `rpool` on PMX1, and see how the node boots with `proxmox-boot-tool status`.
    hints:
      - "On PMX1: `zpool status rpool`, then `proxmox-boot-tool status`"
    questions:
      healthy:
        question: From which disk will you copy the partition table?
        options:
          first: SSD960-101
          second: SSD960-102
          third: SSD960-103
        why: This is the disk of `rpool` that is still `ONLINE`.
  partition:
    title: Copy the partition table
    task: Copy the healthy disk’s partition table to the new disk with `sgdisk SOURCE -R TARGET`. Then give the copy its own IDs with `sgdisk -G TARGET`.
    hints:
      - The disk after `-R` is overwritten.
      - "On PMX1: `sgdisk /dev/disk/by-id/ata-SSD960-101 -R /dev/disk/by-id/ata-SSD960-103`, then `sgdisk -G /dev/disk/by-id/ata-SSD960-103`"
    done: The new disk has the same three partitions. The second is for the boot loader, the third for ZFS.
  resilver:
    title: Replace the ZFS partition
    task: Replace the failed member of `rpool` with the third partition of the new disk, and wait for the resilver.
    hints:
      - Name the partition, not the whole disk. Otherwise no room is left for the boot loader.
      - "On PMX1: `zpool replace -f rpool ata-SSD960-102-part3 /dev/disk/by-id/ata-SSD960-103-part3`, then `zpool wait -t resilver rpool`"
    done: The pool is redundant again. A resilver does not copy the boot loader, which the node needs to boot from the new disk.
  boot:
    title: Install the boot loader
    task: Prepare the second partition of the new disk with `proxmox-boot-tool format` and `proxmox-boot-tool init`.
    hints:
      - "On PMX1: `proxmox-boot-tool format /dev/disk/by-id/ata-SSD960-103-part2`, `proxmox-boot-tool init /dev/disk/by-id/ata-SSD960-103-part2`, then `proxmox-boot-tool status`"
    done: PMX1 can now boot from either disk.
names:
  node:
    label: Node of the pool
    hint: As in the tree of the web interface
  pool:
    label: Boot pool
    hint: The installer names it rpool
  old:
    label: Old partition
    hint: Name or long number in the pool’s status
  healthy:
    label: Healthy disk
    hint: Its name in /dev/disk/by-id, without -part3
  new:
    label: New disk
    hint: Its name in /dev/disk/by-id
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
  no-bay: { label: No free disk bay }
  vanished: { label: A dead disk that is no longer listed }
  resilver-running: { label: A resilver that is still running }
  used-disk: { label: A new disk that is not empty }
  single-disk: { label: A pool without redundancy }
  single-disk-no-bay: { label: No redundancy and no free bay }
  grub: { label: GRUB through proxmox-boot-tool }
  smaller-disk: { label: A new disk that is smaller }
  plain-grub: { label: GRUB without proxmox-boot-tool }
  fourth-partition: { label: Boot disks with a fourth partition }
  swapped-disks: { label: Healthy and new disk mixed up }
  lvm-root: { label: A system on LVM }
  raidz2-named-rpool: { label: A RAIDZ2 of whole disks named rpool }
