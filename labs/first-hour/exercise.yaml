# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: first-hour
revision: 2
kind: lab
lesson: L7.1
guided: true
start:
  cluster: empty-pair
  setup: |
    PMX1# zpool create -o ashift=12 tank mirror /dev/nvme0n1 /dev/nvme1n1
    PMX1# pvesm add zfspool tank --pool tank --content images,rootdir --nodes PMX1
    PMX1# qm create 100 --name web --memory 2048 --ostype l26 --scsi0 tank:4 --net0 virtio,bridge=vmbr0
    PMX1# clear
steps:
  - id: create
    lesson: L1.1
    solution: |
      PMX1# pvecm create demo --link0 10.10.10.11
    goals:
      - { id: cluster, in-cluster: PMX1 }
      - { id: link, link-address: { node: PMX1, link: 0, address: 10.10.10.11 } }
    guards:
      - id: free
        any:
          - not: { in-cluster: PMX2 }
          - members: { node: PMX2, count: 2 }
      - id: one-link
        not: { links-configured: { node: PMX1, count: 2 } }
      - &powered
        id: powered
        all: [host-up: PMX1, host-up: PMX2, host-up: zeuge]
    advice:
      - { id: other-link, goal: link, in-cluster: PMX1 }

  - id: join
    solution: |
      PMX2# pvecm add 192.0.2.11 --link0 10.10.10.12
      @ answer "password" proxmox
      @ answer "yes/no" yes
    goals:
      - { id: members, members: { node: PMX2, count: 2 } }
    guards: [*powered]
    advice:
      - id: own-cluster
        all:
          - expected-votes: { node: PMX2, count: 1 }
          - expected-votes: { node: PMX1, count: 1 }
      - { id: other-link, link-mismatched: PMX1 }

  - id: lose
    lesson: L1.3
    predict:
      options:
        keeps: { quorate: PMX1 }
        loses: { not: { quorate: PMX1 } }
    solution: |
      @ fault power-off PMX2
    goals:
      - { id: off, powered-off: PMX2 }
      - { id: noticed, node-missing: { node: PMX1, peer: PMX2 } }
    guards:
      - &spared
        id: spared
        all: [host-up: PMX1, host-up: zeuge]

  - id: refused
    solution: |
      PMX1# qm start 100
    questions:
      - id: answer
        options: { started: false, no-quorum: true, no-disk: false }
    show: [no quorum]

  - id: return
    solution: |
      @ fault power-on PMX2
    goals:
      - { id: up, host-up: PMX2 }
      - { id: members, members: { node: PMX1, count: 2 } }
      - { id: quorate, quorate: PMX1 }
    guards: [*spared]

  - id: start
    solution: |
      PMX1# qm start 100
    goals:
      - { id: runs, guest-runs: { guest: vm:100, node: PMX1 } }
    guards:
      - &whole
        id: whole
        all: [host-up: PMX1, host-up: PMX2, host-up: zeuge, members: { node: PMX1, count: 2 }]
    wait: 2m

  - id: witness
    lesson: L7.3
    solution: |
      zeuge# apt install -y corosync-qnetd
    goals:
      - { id: qnetd, service-runs: { host: zeuge, unit: corosync-qnetd } }
    guards: [*whole]
    advice:
      - { id: other-package, package-installed: { host: zeuge, name: corosync-qdevice } }

  - id: packages
    solution: |
      PMX1# apt install -y corosync-qdevice
      PMX2# apt install -y corosync-qdevice
    goals:
      - { id: first, package-installed: { host: PMX1, name: corosync-qdevice } }
      - { id: second, package-installed: { host: PMX2, name: corosync-qdevice } }
    guards: [*whole]

  - id: vote
    solution: |
      PMX1# pvecm qdevice setup 192.0.2.20
      @ answer "yes/no" yes
      @ answer "password" proxmox
    goals:
      - { id: first, qdevice-votes: PMX1 }
      - { id: second, qdevice-votes: PMX2 }
    guards: [*whole]
    advice:
      - id: aborted
        any: [qdevice-setup-aborted: PMX1, qdevice-setup-aborted: PMX2]

  - id: lose-again
    predict:
      options:
        keeps: { quorate: PMX1 }
        loses: { not: { quorate: PMX1 } }
    solution: |
      @ fault power-off PMX2
    goals:
      - { id: off, powered-off: PMX2 }
      - { id: noticed, node-missing: { node: PMX1, peer: PMX2 } }
    guards: [*spared]

  - id: return-again
    solution: |
      @ fault power-on PMX2
    goals:
      - { id: up, host-up: PMX2 }
      - { id: members, members: { node: PMX1, count: 2 } }
      - { id: vote, qdevice-votes: PMX2 }
    guards: [*spared]

  - id: pool
    lesson: L7.1
    solution: |
      PMX2# zpool create -o ashift=12 tank mirror /dev/nvme0n1 /dev/nvme1n1
    goals:
      - { id: pool, pool-healthy: { node: PMX2, pool: tank } }
      - { id: mirror, mirror-of: { node: PMX2, pool: tank, first: nvme0n1, second: nvme1n1 } }
    guards: [*whole]
    advice:
      - id: other-name
        all:
          - has-pools: PMX2
          - not: { pool-exists: { node: PMX2, pool: tank } }
      - { id: other-node, goal: pool, own: second-pool }
      - id: no-mirror
        all:
          - pool-exists: { node: PMX2, pool: tank }
          - not: { pool-mirrored: { node: PMX2, pool: tank } }
      - { id: other-disks, goal: mirror, pool-mirrored: { node: PMX2, pool: tank } }

  - id: storage
    solution: |
      PMX1# pvesm set tank --nodes PMX1,PMX2
    goals:
      - { id: first, storage-active: { node: PMX1, storage: tank } }
      - { id: second, storage-active: { node: PMX2, storage: tank } }
    guards:
      - *whole
      - { id: images, not: { storage-refuses: { node: PMX1, storage: tank, content: images } } }
    advice:
      - { id: one-node, goal: first, storage-active: { node: PMX2, storage: tank } }
      - { id: disabled, goal: first, file-contains: { host: PMX1, path: /etc/pve/storage.cfg, text: disable } }

  - id: replicate
    lesson: L7.2
    solution: |
      PMX1# pvesr create-local-job 100-0 PMX2 --schedule '*/5'
    goals:
      - { id: job, replication-job: { guest: vm:100, to: PMX2, every: 5m } }
      - { id: copied, replicated: { guest: vm:100, to: PMX2 } }
    guards:
      - { id: early, host-up: PMX1 }
      - id: whole
        any:
          - not: { host-up: PMX1 }
          - all: [host-up: PMX2, host-up: zeuge, members: { node: PMX1, count: 2 }]
    advice:
      - { id: other-schedule, goal: job, replication-job: { guest: vm:100, to: PMX2 } }
      - { id: disabled, replication-disabled: vm:100 }
    wait: 6m
    timeout: 10m

  - id: ha
    lesson: L7.4
    solution: |
      PMX1# ha-manager add vm:100
    goals:
      - { id: managed, ha-started: { guest: vm:100, node: PMX1 } }
      - { id: active, ha-active: PMX1 }
      - { id: runs, guest-runs: { guest: vm:100, node: PMX1 } }
    guards:
      - *whole
      - id: replica
        any:
          - not: { host-up: PMX1 }
          - not: { replication-off: vm:100 }
    advice:
      - id: other-state
        all:
          - ha-resource: vm:100
          - not: { ha-resource: { guest: vm:100, state: started } }
    wait: 2m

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
    goals:
      - { id: off, powered-off: PMX1 }
      - { id: runs, guest-runs: { guest: vm:100, node: PMX2 } }
    guards:
      - id: other-plug
        all: [host-up: PMX2, host-up: zeuge]
      - id: measured
        any:
          - not: { guest-runs: { guest: vm:100, node: PMX2 } }
          - own: measured
    timeout: 10m

  - id: power-on
    lesson: L8.3
    solution: |
      @ fault power-on PMX1
    goals:
      - { id: up, host-up: PMX1 }
      - { id: members, members: { node: PMX2, count: 2 } }
      - { id: copied, replicated: { guest: vm:100, to: PMX1 } }
    guards:
      - id: other-plug
        all: [host-up: PMX2, host-up: zeuge]
    timeout: 20m

  - id: find
    lesson: L7.2
    setup: |
      PMX1# systemctl stop ssh
      @ advance 6m
      // The web interface shows the latest command, which must not be the cause.
      PMX2# pvesr status
      @ advance 1s
    solution: |
      PMX2# cat /var/log/pve/replicate/100-0
    questions:
      - id: cause
        options: { full: false, ssh: true, quorum: false }
    show: [Connection refused]

  - id: repair
    solution: |
      PMX1# systemctl start sshd
      PMX2# pvesr schedule-now 100-0
    goals:
      - { id: ssh, service-runs: { host: PMX1, unit: ssh } }
      - { id: copied, replicated: { guest: vm:100, to: PMX1 } }
    wait: 2m
    timeout: 20m
