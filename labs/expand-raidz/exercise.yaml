# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: LAB-06
kind: lab
lesson: L6.3
view: pool
needsNewest: true
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3 /root/f4
    PMX1# zpool create -o ashift=12 r1 raidz1 /root/f0 /root/f1 /root/f2
    PMX1# dd if=/dev/urandom of=/r1/data bs=1M count=300; sync
steps:
  - id: attach
    predict:
      options:
        unchanged: { not: { current-width: { node: PMX1, dataset: r1 } } }
        converted: { current-width: { node: PMX1, dataset: r1 } }
        double-parity: false
    solution: |
      PMX1# zpool attach r1 raidz1-0 /root/f3
      PMX1# zpool wait -t raidz_expand r1
      PMX1# zpool status r1
    show: ["expand: "]
    goals:
      - id: member
        disk-online: { node: PMX1, pool: r1, disk: /root/f3 }
      - id: four
        pool-layout: { node: PMX1, pool: r1, type: raidz1, disks: 4 }
    guards:
      - id: data
        file-size: { host: PMX1, path: /r1/data, size: 300 MiB }
    advice:
      - id: added
        pool-vdevs: { node: PMX1, pool: r1, count: 2 }
      - id: other-disk
        disk-online: { node: PMX1, pool: r1, disk: /root/f4 }
  - id: rewrite
    solution: |
      PMX1# zpool list r1
      PMX1# zfs rewrite /r1/data; sync
      PMX1# zpool list r1
    show: [SIZE ALLOC, r1 *% * ONLINE]
    goals:
      - id: anew
        current-width: { node: PMX1, dataset: r1 }
    guards:
      - id: data
        file-size: { host: PMX1, path: /r1/data, size: 300 MiB }
mistake:
  at: attach
  solution: |
    PMX1# zpool add r1 /root/f3
    PMX1# zpool add -f r1 /root/f3
    PMX1# zpool remove r1 /root/f3
  goals:
    - id: two
      pool-vdevs: { node: PMX1, pool: r1, count: 2 }
    - id: bare
      not: { pool-redundant: { node: PMX1, pool: r1 } }
  wayBack:
    solution: |
      PMX1# zpool attach r1 /root/f3 /root/f4
      PMX1# zpool status r1
    goals:
      - id: safe
        pool-redundant: { node: PMX1, pool: r1 }
