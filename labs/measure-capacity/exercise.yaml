# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: LAB-05
kind: lab
lesson: L6.1
view: pool
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3 /root/f4 /root/f5
steps:
  - id: pool
    predict:
      options: { raw: true, net: false, half: false }
    solution: |
      PMX1# zpool create -o ashift=12 z2 raidz2 /root/f0 /root/f1 /root/f2 /root/f3 /root/f4 /root/f5
      PMX1# zpool list z2; zfs list z2
    show: [SIZE ALLOC, z2 * ONLINE, USED AVAIL, z2 * /z2]
    goals:
      - id: shape
        pool-layout: { node: PMX1, pool: z2, type: raidz2, disks: 6 }
      - id: sectors
        pool-ashift: { node: PMX1, pool: z2, ashift: 12 }
    guards:
      - id: files
        any:
          - not: { pool-layout: { node: PMX1, pool: z2, type: raidz2, disks: 6 } }
          - disk-online: { node: PMX1, pool: z2, disk: /root/f0 }
    advice:
      - id: other-layout
        goal: shape
        has-pools: PMX1
      - id: other-ashift
        goal: sectors
        pool-exists: { node: PMX1, pool: z2 }
    questions:
      - id: available
        computed: available
        unit: GiB
        tolerance: 0.06
  - id: small
    predict:
      options: { same: false, half-more: false, double: true }
    solution: |
      PMX1# zfs create -V 256M -o volblocksize=8k z2/v8
      PMX1# zfs get volsize,refreservation,volblocksize z2/v8
    show: [z2/v8 refreservation]
    goals:
      - id: double
        volume-size: { node: PMX1, volume: z2/v8, size: 256 MiB, block: 8 KiB }
      - id: thick
        volume-thick: { node: PMX1, volume: z2/v8 }
    advice:
      - id: other-size
        goal: double
        dataset-exists: { node: PMX1, dataset: z2/v8 }
      - id: thin
        goal: thick
        volume-size: { node: PMX1, volume: z2/v8, size: 256 MiB }
    questions:
      - id: reserved
        computed: reserved
        unit: MiB
        tolerance: 2
  - id: large
    solution: |
      PMX1# zfs create -V 256M -o volblocksize=16k z2/v16
      PMX1# zfs get volsize,refreservation,volblocksize z2/v16
    show: [z2/v16 refreservation]
    goals:
      - id: size
        volume-size: { node: PMX1, volume: z2/v16, size: 256 MiB }
      - id: thick
        volume-thick: { node: PMX1, volume: z2/v16 }
      - id: lean
        volume-overhead: { node: PMX1, volume: z2/v16, percent: 10 }
    advice:
      - id: other-size
        goal: size
        dataset-exists: { node: PMX1, dataset: z2/v16 }
      - id: thin
        goal: thick
        volume-size: { node: PMX1, volume: z2/v16, size: 256 MiB }
      - id: small-blocks
        goal: lean
        volume-size: { node: PMX1, volume: z2/v16, size: 256 MiB }
mistake:
  at: small
  solution: |
    PMX1# zfs create -s -V 256M -o volblocksize=8k z2/vm
    PMX1# dd if=/dev/urandom of=/dev/zvol/z2/vm bs=1M count=256
    PMX1# sync; zfs list -o name,volsize,refer z2/vm
    PMX1# zfs set volblocksize=16k z2/vm
  goals:
    - id: double
      dataset-holds: { node: PMX1, dataset: z2/vm, size: 500 MiB }
  wayBack:
    solution: |
      PMX1# zfs create -s -V 256M -o volblocksize=16k z2/new
      PMX1# dd if=/dev/zvol/z2/vm of=/dev/zvol/z2/new bs=1M
      PMX1# sync; zfs destroy z2/vm; zfs rename z2/new z2/vm
    goals:
      - id: copied
        dataset-holds: { node: PMX1, dataset: z2/vm, size: 250 MiB }
      - id: lean
        dataset-uses-less: { node: PMX1, dataset: z2/vm, size: 280 MiB }
