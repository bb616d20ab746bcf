# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L1.2
kind: lab
lesson: L1.2
revision: 2
start:
  cluster: pair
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
conditions:
  vm-up: { guest-runs: vm:100 }
  ct-up: { guest-runs: ct:101 }
  replicas:
    all:
      - replicated: vm:100
      - replicated: ct:101
steps:
  - id: vm
    solution: |
      PMX1# qm migrate 100 PMX2 --online --with-local-disks
    goals:
      - id: moved
        guest-runs: { guest: vm:100, node: PMX2 }
    guards:
      - id: unnoticed
        not: { interrupted: { guest: vm:100, over: 1s } }
    advice:
      - id: stopped
        not: { guest-process: vm:100 }
    show: [downtime]
  - id: container
    predict:
      options:
        nothing:
          not: { interrupted: { guest: ct:101, over: 1s } }
        seconds:
          all:
            - interrupted: { guest: ct:101, over: 1s }
            - not: { interrupted: { guest: ct:101, over: 1m } }
        minutes:
          interrupted: { guest: ct:101, over: 1m }
    solution: |
      PMX1# pct migrate 101 PMX2 --restart
      @ advance 5s
      PMX2# pct exec 101 -- tail -n 20 /root/heartbeat | xargs -IN date -d @N +%T
    goals:
      - id: moved
        guest-runs: { guest: ct:101, node: PMX2 }
    guards:
      - id: cleared
        not: { guest-process: { guest: vm:100, node: PMX1 } }
    questions:
      - { id: gap, computed: gap, unit: s, tolerance: 1.5, errors: { none: 0 } }
mistake:
  at: vm
  solution: |
    PMX1# qm migrate 100 PMX2 --online
    PMX1# qm shutdown 100; qm migrate 100 PMX2
    PMX2# qm start 100
  goals:
    - id: moved
      guest-runs: { guest: vm:100, node: PMX2 }
    - id: noticed
      interrupted: { guest: vm:100, over: 1s }
  wayBack:
    solution: |
      PMX2# qm migrate 100 PMX1 --online --with-local-disks
    goals:
      - id: home
        guest-runs: { guest: vm:100, node: PMX1 }
      - id: unnoticed
        not: { interrupted: { guest: vm:100, over: 1s } }
