# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L5.2
kind: lab
lesson: L5.2
view: pool
start:
  cluster: pair
  setup: |
    PMX1# zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
    PMX1# zfs create tank/a; zfs create tank/b; clear
steps:
  - id: sync
    solution: |
      PMX1# zfs set sync=always tank/b
    goals:
      - id: always
        dataset-property: { node: PMX1, dataset: tank/b, property: sync, value: always }
    guards:
      - id: unchanged
        dataset-property: { node: PMX1, dataset: tank/a, property: sync, value: standard }
  - id: write
    solution: |
      PMX1# while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done
      @ stop-when written
    goals:
      - id: written
        file-lines: { host: PMX1, path: /tank/a/log, count: 8 }
      - id: written-b
        file-lines: { host: PMX1, path: /tank/b/log, count: 8 }
  - id: crash
    predict:
      options: { complete: false, a-shorter: true, both-shorter: false, a-empty: false }
    # No time passes after Ctrl-C, so the last transaction group stays open until the power cut.
    wait: 0s
    solution: |
      @ fault power-off PMX1
      @ fault power-on PMX1
      @ until up lost
      PMX2# ssh PMX1 wc -l /tank/a/log /tank/b/log
    show: [" /tank/a/log", " /tank/b/log"]
    goals:
      - id: cut
        lost-power: PMX1
      - id: up
        host-up: PMX1
      - id: lost
        file-longer: { host: PMX1, path: /tank/b/log, than: /tank/a/log }
    advice:
      - id: loop-stopped
        goal: lost
        all:
          - lost-power: PMX1
          - host-up: PMX1
    questions:
      - id: missing
        computed: missing-lines
