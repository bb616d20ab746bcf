# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L0.1
kind: lab
lesson: L0.1
view: pool
start:
  cluster: empty-pair
  setup: |
    PMX1# zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
    @ fault pull-disk PMX1 nvme1n1
    PMX1# sleep 10; clear
steps:
  - id: version
    solution: |
      PMX1# pveversion
    show: [pve-manager/]
    questions:
      - id: manager
        computed: version
        options: { kernel: false, manager: true, commit: false }
  - id: pool
    solution: |
      PMX1# zpool status tank
    show: [" state: ", nvme-A, nvme-B]
    questions:
      - id: state
        options:
          online: { pool-state: { node: PMX1, pool: tank, state: ONLINE } }
          degraded: { pool-state: { node: PMX1, pool: tank, state: DEGRADED } }
          faulted: { pool-state: { node: PMX1, pool: tank, state: FAULTED } }
      - id: disk
        options:
          nvme-a: { not: { disk-online: { node: PMX1, pool: tank, disk: nvme-A } } }
          nvme-b: { not: { disk-online: { node: PMX1, pool: tank, disk: nvme-B } } }
    guards:
      - id: mended
        not: { pool-healthy: { node: PMX1, pool: tank } }
  - id: mend
    predict:
      options: { whole-disk: false, all-data: false, changes: true }
    solution: |
      @ fault plug-disk PMX1 nvme1n1
      @ until online
      PMX1# zpool status
    show: [" state: ", nvme-B]
    goals:
      - id: disk
        disk-online: { node: PMX1, pool: tank, disk: nvme-B }
      - id: online
        pool-healthy: { node: PMX1, pool: tank }
    advice:
      - id: detached
        not: { pool-redundant: { node: PMX1, pool: tank } }
