# yaml-language-server: $schema=../../exercise.schema.json
format: quorate-exercise
version: 1
id: update-node
revision: 2
kind: lab
lesson: L1.2
needsNewest: true
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror sda sdb, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: web, memoryMib: 2048, storage: vmdata, diskGib: 32, replication: { schedule: '*/5' }, ha: true }
      - { id: 101, type: ct, name: wiki, memoryMib: 512, storage: vmdata, diskGib: 8, replication: { schedule: '*/5' } }
  setup: |
    PMX1# ha-manager rules add node-affinity replicas --resources vm:100 --nodes PMX1,PMX2 --strict 1
steps:
  - id: check
    solution: |
      PMX1# pvecm status
      PMX1# pvesr status
      PMX1# ha-manager status
    questions:
      - id: stays
        options: { vm: false, container: true, none: false }
    show: ['Expected votes:', 'Total votes:', '^service']
    inShell: [pvecm status]
  - id: empty
    solution: |
      PMX1# ha-manager crm-command node-maintenance enable PMX1
      PMX1# pct migrate 101 PMX2 --restart
      @ until vm container
      PMX1# ha-manager status
    goals:
      - id: maintenance
        in-maintenance: PMX1
      - id: vm
        ha-started: { guest: vm:100, node: PMX2 }
      - id: container
        guest-runs: { guest: ct:101, node: PMX2 }
    advice:
      - id: early
        goal: vm
        rebooted: PMX1
    show: ['^lrm PMX1', '^service']
    wait: 1m
  - id: update
    solution: |
      PMX1# apt update
      PMX1# apt full-upgrade
      PMX1# reboot
    goals:
      - id: rebooted
        rebooted: PMX1
      - id: complete
        cluster-complete: [PMX1, PMX2]
    guards:
      - id: container
        any:
          - not: { host-up: PMX2 }
          - guest-process: ct:101
    advice:
      - id: both
        not: { host-up: PMX2 }
    wait: 2m
  - id: return
    solution: |
      PMX1# pvecm status
      PMX1# ha-manager crm-command node-maintenance disable PMX1
      PMX2# pct migrate 101 PMX1 --restart
      @ until vm container
      PMX1# ha-manager status
    goals:
      - id: available
        not: { in-maintenance: PMX1 }
      - id: vm
        ha-started: { guest: vm:100, node: PMX1 }
      - id: container
        guest-runs: { guest: ct:101, node: PMX1 }
    show: ['Total votes:', '^lrm PMX1', '^service']
    wait: 1m
