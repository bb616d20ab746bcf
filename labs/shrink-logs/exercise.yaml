# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L5.4
kind: lab
lesson: L5.4
view: pool
needsNewest: true
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 1G /root/disk.img; zpool create data /root/disk.img
    PMX1# zfs create -o compression=off data/logs; zfs create data/db
    PMX1# yes "GET /index.html 200 web1 Mozilla/5.0" | head -c 400M > /data/logs/access.log; zpool sync; clear
steps:
  - id: compress
    predict:
      computed: magnitude
      options: { below-10: false, below-100: false, above-100: false }
    solution: |
      PMX1# zfs set compression=on data/logs
      PMX1# zfs rewrite /data/logs/access.log; zpool sync
      PMX1# zfs get compressratio,compression data/logs
    show: [data/logs compressratio]
    goals:
      - id: small
        dataset-uses-less: { node: PMX1, dataset: data/logs, size: 100 MiB }
    guards:
      - id: kept
        file-size: { host: PMX1, path: /data/logs/access.log, size: 400 MiB }
    advice:
      - id: snapshot
        goal: small
        has-snapshot: { node: PMX1, dataset: data/logs }
    questions:
      - id: ratio
        computed: ratio
        tolerance: 0.1
  - id: limit
    solution: |
      PMX1# zfs set reservation=600M data/db
    goals:
      - id: kept
        space-guaranteed: { node: PMX1, dataset: data/db, size: 600 MiB, against: data/logs }
    guards:
      - id: logs
        file-size: { host: PMX1, path: /data/logs/access.log, size: 400 MiB }
    advice:
      - id: wrong-dataset
        space-guaranteed: { node: PMX1, dataset: data/logs, size: 100 MiB, against: data/db }
  - id: cache
    solution: |
      PMX1# echo 1073741824 > /sys/module/zfs/parameters/zfs_arc_max
      PMX1# echo "options zfs zfs_arc_max=1073741824" > /etc/modprobe.d/zfs.conf
      PMX1# grep c_max /proc/spl/kstat/zfs/arcstats
    goals:
      - id: now
        arc-limit: { node: PMX1, size: 1 GiB }
      - id: next-boot
        arc-limit-configured: { node: PMX1, size: 1 GiB }
mistake:
  at: compress
  solution: |
    PMX1# zfs set compression=on data/logs; zfs get compressratio data/logs
    PMX1# zfs list
  goals:
    - id: enabled
      dataset-property: { node: PMX1, dataset: data/logs, property: compression, value: "on" }
    - id: large
      dataset-holds: { node: PMX1, dataset: data/logs, size: 400 MiB }
  wayBack:
    solution: |
      PMX1# zfs rewrite /data/logs/access.log; zpool sync
    goals:
      - id: small
        dataset-uses-less: { node: PMX1, dataset: data/logs, size: 100 MiB }
      - id: kept
        file-size: { host: PMX1, path: /data/logs/access.log, size: 400 MiB }
