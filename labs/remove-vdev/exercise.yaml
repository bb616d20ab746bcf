# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: LAB-07
kind: lab
lesson: L6.4
view: pool
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3 /root/f4 /root/f5 /root/f6
    PMX1# zpool create -o ashift=12 m2 mirror /root/f0 /root/f1 mirror /root/f2 /root/f3
    PMX1# zpool create -o ashift=12 r1 raidz1 /root/f4 /root/f5 /root/f6
    PMX1# dd if=/dev/urandom of=/m2/data bs=1M count=200
    PMX1# dd if=/dev/urandom of=/r1/data bs=1M count=100; sync
steps:
  - id: remove
    solution: |
      PMX1# zpool remove -n m2 mirror-1
      PMX1# zpool remove -w m2 mirror-1
      PMX1# zpool status m2
    goals:
      - id: one
        pool-layout: { node: PMX1, pool: m2, type: mirror, disks: 2 }
    guards:
      - id: data
        file-size: { host: PMX1, path: /m2/data, size: 200 MiB }
      - id: right-one
        all:
          - disk-online: { node: PMX1, pool: m2, disk: /root/f0 }
          - disk-online: { node: PMX1, pool: m2, disk: /root/f1 }
    advice:
      - id: detached
        all:
          - pool-exists: { node: PMX1, pool: m2 }
          - not: { pool-redundant: { node: PMX1, pool: m2 } }
  - id: move
    predict:
      options: { unsupported: false, busy: false, no-space: true }
    solution: |
      PMX1# zpool remove r1 raidz1-0
      PMX1# zfs snapshot r1@move
      PMX1# zfs send r1@move | zfs recv m2/r1
      PMX1# ls /m2/r1
      PMX1# zpool destroy r1
    show: [cannot remove]
    goals:
      - id: moved
        dataset-holds: { node: PMX1, dataset: m2/r1, size: 100 MiB }
      - id: file
        file-size: { host: PMX1, path: /m2/r1/data, size: 100 MiB }
      - id: gone
        pool-destroyed: { node: PMX1, pool: r1 }
    advice:
      - id: too-early
        goal: moved
        pool-destroyed: { node: PMX1, pool: r1 }
      - id: exported
        goal: gone
        not: { pool-exists: { node: PMX1, pool: r1 } }
mistake:
  at: remove
  solution: |
    PMX1# zpool remove m2 /root/f2
    PMX1# zpool detach m2 /root/f2
    PMX1# zpool status m2
  goals:
    - id: bare
      not: { pool-redundant: { node: PMX1, pool: m2 } }
  wayBack:
    solution: |
      PMX1# zpool attach -w m2 /root/f3 /root/f2
      PMX1# zpool status m2
    goals:
      - id: safe
        pool-redundant: { node: PMX1, pool: m2 }
