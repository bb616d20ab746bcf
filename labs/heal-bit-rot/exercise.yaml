# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: LAB-03
revision: 2
kind: lab
lesson: L4.1
view: pool
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 512M /root/d0.img /root/d1.img
    PMX1# zpool create ztest mirror /root/d0.img /root/d1.img
steps:
  - id: write
    solution: |
      PMX1# dd if=/dev/urandom of=/ztest/t bs=1M count=64
      PMX1# sha256sum /ztest/t
    goals:
      - id: file
        file-size: { host: PMX1, path: /ztest/t, size: 64 MiB }
      - id: data
        dataset-holds: { node: PMX1, dataset: ztest, size: 64 MiB }
  - id: rot
    predict:
      options:
        errors: { error-counted: { node: PMX1, pool: ztest } }
        nothing: { not: { error-counted: { node: PMX1, pool: ztest } } }
        degraded: false
    solution: |
      PMX1# dd if=/dev/urandom of=/root/d1.img bs=1M count=400 seek=20 conv=notrunc
      PMX1# zpool status ztest
    show: [" state: ", "/root/d1.img ONLINE"]
    goals:
      - id: one
        disk-corrupt: { node: PMX1, pool: ztest, disk: /root/d1.img }
    guards:
      - id: other-intact
        not: { disk-corrupt: { node: PMX1, pool: ztest, disk: /root/d0.img } }
      - id: labels
        all:
          - pool-healthy: { node: PMX1, pool: ztest }
          - file-size: { host: PMX1, path: /root/d1.img, size: 512 MiB }
    advice:
      - id: wrong-node
        file-exists: { host: PMX2, path: /root/d1.img }
  - id: scrub
    predict:
      options:
        read: { error-counted: { node: PMX1, pool: ztest, column: READ } }
        write: { error-counted: { node: PMX1, pool: ztest, column: WRITE } }
        checksum: { error-counted: { node: PMX1, pool: ztest, column: CKSUM } }
    solution: |
      PMX1# zpool scrub -w ztest
      PMX1# zpool status -v ztest
      PMX1# sha256sum /ztest/t
    show: ["scan: scrub", READ WRITE CKSUM, "/root/d1.img ONLINE"]
    goals:
      - id: healed
        scrub-repaired: { node: PMX1, pool: ztest }
      - id: counted
        error-counted: { node: PMX1, pool: ztest }
    advice:
      - id: cleared
        goal: counted
        scrub-repaired: { node: PMX1, pool: ztest }
      - id: nothing-left
        goal: healed
        all:
          - scrub-finished: { node: PMX1, pool: ztest }
          - not: { disk-corrupt: { node: PMX1, pool: ztest, disk: /root/d1.img } }
    questions:
      - id: count
        computed: checksum-count
  - id: clear
    solution: |
      PMX1# zpool clear ztest
    goals:
      - id: zero
        not: { error-counted: { node: PMX1, pool: ztest } }
    guards:
      - id: mirror
        pool-layout: { node: PMX1, pool: ztest, type: mirror, disks: 2 }
mistake:
  at: rot
  solution: |
    PMX1# cp /ztest/t /root/t.backup
    PMX1# dd if=/dev/urandom of=/root/d0.img bs=1M count=400 seek=20 conv=notrunc
    PMX1# dd if=/dev/urandom of=/root/d1.img bs=1M count=400 seek=20 conv=notrunc
    PMX1# zpool scrub -w ztest
    PMX1# zpool status -v ztest
  goals:
    - id: lost
      file-damaged: { node: PMX1, pool: ztest }
  wayBack:
    solution: |
      PMX1# rm /ztest/t
      PMX1# cp /root/t.backup /ztest/t
      PMX1# sync; zpool clear ztest; zpool scrub -w ztest
    goals:
      - id: whole
        scrub-clean: { node: PMX1, pool: ztest }
      - id: zero
        not: { error-counted: { node: PMX1, pool: ztest } }
