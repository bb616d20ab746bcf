# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L2.4
kind: lab
lesson: L7.4
firstHourSteps: [plug, power-on]
revision: 3
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B, storage: vmdata }
    guests:
      - id: 100
        type: vm
        name: web1
        host: PMX2
        memoryMib: 2048
        storage: vmdata
        diskGib: 8
        replication: { schedule: "*/5" }
  setup: |
    PMX2# ha-manager add vm:100
    PMX2# sleep 90; ha-manager status
earlierSetups:
  1: |
    PMX2# qm create 100 --name web1; ha-manager add vm:100
    PMX2# sleep 90; ha-manager status
steps:
  - id: other
    predict:
      options:
        seconds:
          not: { interrupted: { guest: vm:100, over: 1m } }
        minutes:
          all:
            - interrupted: { guest: vm:100, over: 1m }
            - not: { interrupted: { guest: vm:100, over: 6m } }
        longer:
          interrupted: { guest: vm:100, over: 6m }
    solution: |
      @ fault power-off PMX2
      PMX1# journalctl -fu pve-ha-crm
      @ stop-when first
      PMX1# explain
    goals:
      - id: first
        guest-runs: { guest: vm:100, node: PMX1 }
    guards:
      - id: failover
        any:
          - not: { guest-runs: { guest: vm:100, node: PMX1 } }
          - interrupted: { guest: vm:100, over: 100s }
    advice:
      - id: wrong-node
        powered-off: PMX1
    questions:
      - { id: downtime, computed: downtime, unit: s, tolerance: 5 }
    show: [^VM 100]
    timeout: 10m
  - id: back
    solution: |
      @ fault power-on PMX2
      @ until votes
      PMX1# pvecm status
    goals:
      - id: up
        host-up: PMX2
      - id: votes
        total-votes: { node: PMX1, count: 3 }
      - id: replica
        not: { replication-fails: vm:100 }
    guards:
      # The VM of the first revision has no disk to replicate.
      - id: job
        any:
          - replication-enabled: vm:100
          - not: { guest-on-storage: vm:100 }
    show: ["Total votes:"]
    wait: 2m
    timeout: 15m
  - id: master
    predict:
      computed: comparison
      options: { shorter: false, same: false, longer: true }
    solution: |
      @ fault power-off PMX1
      PMX2# journalctl -fu pve-ha-crm
      @ stop-when second
      PMX2# explain
    goals:
      - id: second
        guest-runs: { guest: vm:100, node: PMX2 }
    guards:
      - id: failover
        any:
          - not: { guest-runs: { guest: vm:100, node: PMX2 } }
          - interrupted: { guest: vm:100, over: 100s }
    advice:
      - id: wrong-node
        powered-off: PMX2
    questions:
      - { id: downtime, computed: downtime, unit: s, tolerance: 5 }
      - { id: mean, computed: mean, unit: s, tolerance: 5 }
      - { id: mttf, computed: mttf, unit: d }
    show: [^VM 100]
    timeout: 10m
