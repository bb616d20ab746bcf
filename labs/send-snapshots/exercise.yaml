# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: LAB-04
kind: lab
lesson: L5.3
view: pool
start:
  cluster: empty-pair
  setup: |
    PMX1# zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
    PMX1# truncate -s 512M /root/d0.img /root/d1.img
    PMX1# zpool create ztest mirror /root/d0.img /root/d1.img
steps:
  - id: snapshot
    solution: |
      PMX1# zfs create tank/demo
      PMX1# dd if=/dev/urandom of=/tank/demo/a bs=1M count=32
      PMX1# zfs snapshot tank/demo@one
    goals:
      - id: held
        has-snapshot: { node: PMX1, dataset: tank/demo, size: 32 MiB }
    advice:
      - id: too-small
        goal: held
        has-snapshot: { node: PMX1, dataset: tank/demo }
  - id: copy
    solution: |
      PMX1# zfs send tank/demo@one | zfs recv ztest/demo
    goals:
      - id: common
        snapshot-shared: { node: PMX1, dataset: tank/demo, copy: ztest/demo }
      - id: filled
        has-snapshot: { node: PMX1, dataset: ztest/demo, size: 32 MiB }
    advice:
      - id: target-exists
        goal: common
        dataset-exists: { node: PMX1, dataset: ztest/demo }
  - id: change
    predict:
      options: { changes: true, first: false, everything: false }
    solution: |
      PMX1# dd if=/dev/urandom of=/tank/demo/b bs=1M count=4
      PMX1# zfs snapshot tank/demo@two
      PMX1# zfs send -nv -i @one tank/demo@two
    show: [total estimated size]
    goals:
      - id: second
        snapshot-adds: { node: PMX1, dataset: tank/demo, copy: ztest/demo, size: 4 MiB }
    advice:
      - id: too-early
        goal: second
        not: { copy-current: { node: PMX1, dataset: tank/demo, copy: ztest/demo } }
    questions:
      - id: delta
        computed: delta
        unit: MiB
        tolerance: 0.5
  - id: delta
    solution: |
      PMX1# zfs send -i @one tank/demo@two | zfs recv -F ztest/demo
      PMX1# zfs list -t snapshot
    goals:
      - id: both
        copy-current: { node: PMX1, dataset: tank/demo, copy: ztest/demo }
    guards:
      - id: incremental
        snapshot-adds: { node: PMX1, dataset: tank/demo, copy: ztest/demo, size: 4 MiB }
mistake:
  at: delta
  solution: |
    PMX1# echo important > /ztest/demo/note
    PMX1# zfs send -i @one tank/demo@two | zfs recv ztest/demo
    PMX1# zfs send -i @one tank/demo@two | zfs recv -F ztest/demo
    PMX1# ls /ztest/demo
  goals:
    - id: received
      copy-current: { node: PMX1, dataset: tank/demo, copy: ztest/demo }
    - id: gone
      not: { file-exists: { host: PMX1, path: /ztest/demo/note } }
  wayBack:
    solution: |
      PMX1# echo important > /tank/demo/note
      PMX1# zfs snapshot tank/demo@three
      PMX1# zfs set readonly=on ztest/demo
      PMX1# zfs send -i @two tank/demo@three | zfs recv -F ztest/demo
    goals:
      - id: note
        file-copy: { host: PMX1, path: /ztest/demo/note, of: /tank/demo/note }
      - id: readonly
        dataset-property: { node: PMX1, dataset: ztest/demo, property: readonly, value: "on" }
