# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: LAB-11
revision: 4
kind: lab
lesson: L8.3
needsNewest: true
start:
  cluster: pair-qdevice
  setup: |
    PMX1# zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
    PMX2# zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
    PMX1# pvesm add zfspool vmdata --pool tank --content images,rootdir --sparse 1 --nodes PMX1,PMX2
    PMX1# qm create 100 --name W2016-BCST --memory 4096 --cores 2 --ostype win10 --scsihw virtio-scsi-single --scsi0 vmdata:32,discard=on,iothread=1 --net0 virtio,bridge=vmbr0
    PMX1# qm start 100
    @ until vm-up
    PMX1# pveam list local
    PMX1# pct create 101 local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst --hostname test --rootfs vmdata:8 --memory 512 --unprivileged 1 --features nesting=1 --net0 name=eth0,bridge=vmbr0,ip=dhcp
    PMX1# pct start 101
    @ until ct-up
    PMX1# pvesr create-local-job 100-0 PMX2 --schedule '*/5'
    PMX1# pvesr create-local-job 101-0 PMX2 --schedule '*/5'
    PMX1# pvesr schedule-now 100-0
    @ until replicas
    PMX1# ha-manager add vm:100 --state started
    PMX1# ha-manager add ct:101 --state started
    PMX1# ha-manager rules add node-affinity home --resources vm:100,ct:101 --nodes PMX1:2,PMX2:1
    PMX1# sleep 20; ha-manager status
    @ until managed
conditions:
  vm-up: { guest-runs: vm:100 }
  ct-up: { guest-runs: ct:101 }
  replicas:
    all:
      - replicated: vm:100
      - replicated: ct:101
  managed:
    all:
      - ha-started: vm:100
      - ha-started: ct:101
steps:
  - id: plug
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
      @ fault power-off PMX1
      PMX2# journalctl -fu pve-ha-crm
      @ stop-when vm
      PMX2# explain
    goals:
      - id: off
        powered-off: PMX1
      - id: vm
        guest-runs: { guest: vm:100, node: PMX2 }
      - id: container
        guest-runs: { guest: ct:101, node: PMX2 }
    guards:
      - id: failover
        any:
          - not: { guest-runs: { guest: vm:100, node: PMX2 } }
          - interrupted: { guest: vm:100, over: 100s }
    questions:
      - { id: downtime, computed: downtime, unit: s, tolerance: 5 }
      - { id: delta, computed: delta, unit: s, tolerance: 2 }
    show: [^VM 100]
    timeout: 10m
  - id: hold
    solution: |
      PMX2# pvesr disable 100-0
      PMX2# pvesr disable 101-0
      PMX2# ha-manager set vm:100 --state ignored
      PMX2# ha-manager set ct:101 --state ignored
      @ advance 30s
    goals:
      - id: jobs
        replication-disabled: [vm:100, ct:101]
      - id: vm-ignored
        ha-resource: { guest: vm:100, state: ignored }
      - id: container-ignored
        ha-resource: { guest: ct:101, state: ignored }
    guards:
      - id: off
        powered-off: PMX1
      - id: started
        any:
          - not: { quorate: PMX2 }
          - all:
              - guest-runs: vm:100
              - guest-runs: ct:101
  - id: power-on
    predict:
      options:
        starts:
          guest-process: { guest: vm:100, node: PMX1 }
        keeps:
          not: { guest-process: { guest: vm:100, node: PMX1 } }
        deletes: false
    solution: |
      @ fault power-on PMX1
    goals:
      - id: up
        host-up: PMX1
      - id: back
        total-votes: { node: PMX1, count: 3 }
    guards:
      - id: held
        replication-disabled: [vm:100, ct:101]
  - id: rescue
    solution: |
      PMX1# zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0
    goals:
      - id: saved
        writes-rescued: { guest: vm:100, pool: tank, storage: vmdata }
    guards:
      - id: held
        replication-disabled: [vm:100, ct:101]
      - id: live
        dataset-exists: { node: PMX2, dataset: tank/vm-100-disk-0 }
  - id: replicate
    solution: |
      PMX2# pvesr enable 100-0
      PMX2# pvesr enable 101-0
      PMX2# pvesr schedule-now 100-0
      PMX2# pvesr schedule-now 101-0
    goals:
      - id: vm
        replicated: { guest: vm:100, to: PMX1 }
      - id: container
        replicated: { guest: ct:101, to: PMX1 }
    guards:
      - id: rescued
        writes-rescued: { guest: vm:100, pool: tank, storage: vmdata }
    wait: 6m
    timeout: 10m
  - id: home
    solution: |
      PMX2# qm migrate 100 PMX1 --online --with-local-disks
      PMX2# pct migrate 101 PMX1 --restart
      PMX2# ha-manager set vm:100 --state started
      PMX2# ha-manager set ct:101 --state started
    goals:
      - id: vm
        guest-runs: { guest: vm:100, node: PMX1 }
      - id: container
        guest-runs: { guest: ct:101, node: PMX1 }
      - id: vm-managed
        ha-started: { guest: vm:100, node: PMX1 }
      - id: container-managed
        ha-started: { guest: ct:101, node: PMX1 }
    wait: 3m
    timeout: 10m
mistake:
  at: hold
  solution: |
    @ fault power-on PMX1
  goals:
    - id: home
      all:
        - guest-runs: { guest: vm:100, node: PMX1 }
        - guest-runs: { guest: ct:101, node: PMX1 }
  timeout: 15m
  wayBack:
    solution: |
      PMX1# zfs send $(zfs list -Ho name -t snapshot tank/vm-100-disk-0 | tail -n 1) | zfs recv tank/state-100
    goals:
      - id: kept
        snapshot-shared: { node: PMX1, dataset: tank/vm-100-disk-0, copy: tank/state-100 }
