title: Measure usable capacity
intro: On RAIDZ, the space left for VMs depends on their block size. Measure it on a small RAIDZ2, in which six files of 1 GiB stand in for the disks.
onHardware: "The commands are the same. The block size of new VM disks is a storage setting: Datacenter → Storage → Block Size. Decide on it before you create the first VM."
steps:
  pool:
    title: Create a RAIDZ2
    task: On PMX1, create the RAIDZ2 pool z2 from `/root/f0` to `/root/f5` with `ashift=12`. Then compare `zpool list` with `zfs list`.
    predict:
      question: Two of the six 1 GiB disks go to parity. What SIZE will `zpool list` show?
      why: "`zpool list` counts parity too. Only `zfs list` shows what is left for data."
      options:
        raw: Just under 6 GiB
        net: Just under 4 GiB
        half: Just under 3 GiB
    hints:
      - "`zpool create` takes the pool name, the vdev type and then the disks."
      - "`zpool create -o ashift=12 z2 raidz2 DISKS`. `/root/f{0..5}` expands to all six."
    warnings:
      files: z2 is not made of the files `/root/f0` to `/root/f5`. Remove it with `zpool destroy z2` and create it again.
      other-layout: The pool has a different name or layout. Remove it with `zpool destroy` and create it again.
      other-ashift: "`ashift` is fixed at creation. Remove the pool with `zpool destroy z2` and create it again with `-o ashift=12`."
    questions:
      available:
        question: How much space is available in z2 according to `zfs list`?
        why: AVAIL already excludes parity.
    done: "`zpool list` shows raw capacity, including parity. Plan with AVAIL from `zfs list`."
  small:
    title: Create a volume with small blocks
    task: Use `zfs create -V` to create the volume (zvol) z2/v8, with 256 MiB and a `volblocksize` of 8 KiB. ZFS reserves the space for it in advance. Read how much from its property `refreservation`.
    predict:
      question: How much space will the 256 MiB volume reserve?
      why: The reservation covers the parity and padding of every block. `zfs list` expects two thirds of the space to hold data, but at 8 KiB only one third does.
      options:
        same: About its size
        half-more: About one and a half times its size
        double: About twice its size
    hints:
      - Set properties at creation with `-o`. The block size cannot be changed later.
      - "`zfs create -V 256M -o volblocksize=8k NAME`, then `zfs get refreservation NAME`"
    warnings:
      other-size: z2/v8 is not a volume with this size and block size. Remove it with `zfs destroy z2/v8` and create it again.
      thin: The volume reserves too little, for example because of `-s`. Fix that with `zfs set refreservation=auto z2/v8`.
    questions:
      reserved:
        question: How much space does z2/v8 reserve?
        why: The volume reserves more than twice its size.
    done: "Each 8 KiB block occupies 24 KiB: two sectors each of data, parity and padding."
  large:
    title: Choose a better block size
    task: Create the 256 MiB volume z2/v16. Choose a block size that makes it reserve at most 10 % more than its size.
    hints:
      - "Use larger blocks. Thin provisioning (`-s`) does not help: the data takes just as much space later."
      - "`zfs create -V 256M -o volblocksize=16k NAME`"
    warnings:
      other-size: z2/v16 is not a 256 MiB volume. Remove it with `zfs destroy z2/v16` and create it again.
      thin: The volume reserves too little, for example because of `-s`. Fix that with `zfs set refreservation=auto z2/v16`.
      small-blocks: With this block size, the volume needs too much space, and the block size cannot be changed. Remove it with `zfs destroy z2/v16` and create it again.
    done: A block of 16 KiB takes six sectors too, but four of them are data now. Since Proxmox VE 8.1, new VM disks have this block size.
mistake:
  title: Thin provisioning with small blocks
  task: An old guide recommends 8 KiB. The volume is thin-provisioned, so nobody notices until the VM fills it.
  done: 256 MiB of data take more than 500 MiB, and `volblocksize` cannot be changed afterwards.
wayBack:
  title: Copy to a new volume
  task: Stop the VM, copy the contents to a new volume with 16 KiB blocks and delete the old one.
  done: In Proxmox VE, `qm disk move` does this even while the VM is running. Choose a target storage with a block size of 16k.
