# yaml-language-server: $schema=../../exercise.schema.json
format: quorate-exercise
version: 1
id: set-up-alerts
kind: lab
lesson: L3.2
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror sda sdb, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: web, memoryMib: 2048, storage: vmdata, diskGib: 32, replication: { schedule: '*/5' }, ha: true }
  setup: |
    PMX2# systemctl disable --now zfs-zed
steps:
  - id: zed
    solution: |
      PMX1# systemctl status zfs-zed
      PMX2# systemctl enable --now zfs-zed
    goals: &zed
      - { id: first-runs, service-runs: { host: PMX1, unit: zfs-zed } }
      - { id: second-runs, service-runs: { host: PMX2, unit: zfs-zed } }
      - { id: second-enabled, service-enabled: { host: PMX2, unit: zfs-zed } }
    show: ['Active:']
  - id: silent
    solution: |
      zeuge# systemctl stop corosync-qnetd
      @ until votes
      PMX1# pvecm status
    goals:
      - { id: votes, total-votes: { node: PMX1, count: 2 } }
      - { id: silent, qdevice-silent: PMX1 }
    guards:
      - { id: members, members: { node: PMX1, count: 2 } }
    questions:
      - id: sign
        options: { quorate: false, total: true, expected: false }
    show: ['Quorate:', 'Expected votes:', 'Total votes:']
    inShell: [pvecm status]
  - id: repair
    solution: |
      zeuge# systemctl start corosync-qnetd
      @ until votes
      PMX1# pvecm status
    goals:
      - { id: votes, total-votes: { node: PMX1, count: 3 } }
    show: ['Total votes:']
    inShell: [pvecm status]
guide:
  names: {}
  setup: ''
  steps:
    - id: quorum
      solution: '{any}# pvecm status | grep Quorate'
    - id: daemon
      solution: |
        ? {all}# systemctl is-active zfs-zed
        {all}# systemctl enable --now zfs-zed
    - id: votes
      solution: |
        {all}# pvecm status | grep 'Total votes'
  signs:
    quorate: { in: pvecm status | grep Quorate, shows: 'Quorate: +Yes' }
    zed-off: { in: systemctl is-active, shows: '^(?:inactive|failed)' }
  goals: *zed
variants:
  - { id: no-mail-server, given: [no-mail-server] }
  - id: no-quorum
    cluster: pair
    setup: |
      @ advance 2m
      @ fault power-off PMX1
      @ advance 1m
    follow: [{ guide: node-down, given: [] }]
