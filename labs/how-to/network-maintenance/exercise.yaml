# yaml-language-server: $schema=../../exercise.schema.json
format: quorate-exercise
version: 1
id: network-maintenance
kind: lab
lesson: L7.4
needsNewest: true
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror sda sdb, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: web, memoryMib: 2048, storage: vmdata, diskGib: 32, replication: { schedule: '*/5' }, ha: true }
steps:
  - id: check
    solution: |
      {node}# corosync-cfgtool -n
      {node}# ha-manager status
    questions:
      - id: fenced
        options: { nothing: false, reset: true, migrates: false }
    show: ['LINK:', '^fencing', '^lrm']
  - id: disarm
    solution: |
      {node}# ha-manager crm-command disarm-ha freeze
      @ until first second
      {node}# ha-manager status
    goals:
      - id: first
        not: { watchdog-armed: PMX1 }
      - id: second
        not: { watchdog-armed: PMX2 }
    guards:
      - id: running
        guest-process: vm:100
    show: ['^fencing', '^lrm']
    wait: 1m
  - id: work
    predict:
      options:
        runs:
          guest-process: { guest: vm:100, node: PMX1 }
        stops:
          not: { guest-process: vm:100 }
    solution: |
      @ fault partition PMX1 PMX2 zeuge
      @ advance 2m
    goals:
      - id: first
        not: { quorate: PMX1 }
      - id: second
        not: { quorate: PMX2 }
  - id: arm
    solution: |
      @ fault heal
      @ until links vote
      {node}# corosync-cfgtool -n
      {node}# pvecm status
      {node}# ha-manager crm-command arm-ha
      @ until armed started
      {node}# ha-manager status
    goals:
      - id: links
        links-connected: { node: PMX1, count: 2 }
      - id: vote
        total-votes: { node: PMX1, count: 3 }
      - id: armed
        ha-active: PMX1
      - id: started
        ha-started: { guest: vm:100 }
    show: ['LINK:', 'Expected votes:', 'Total votes:', '^fencing', '^service']
    wait: 1m
mistake:
  at: disarm
  solution: |
    @ fault partition PMX1 PMX2 zeuge
  goals:
    - id: fenced
      watchdog-fired: PMX1
    - id: down
      not: { guest-process: vm:100 }
  wayBack:
    solution: |
      @ fault heal
    goals:
      - id: runs
        guest-runs: vm:100
guide:
  names:
    node: { kind: node, example: PMX1 }
    guest: { kind: guest, example: 100 }
  values:
    nodes: [PMX1, PMX2]
    votes: 3
    work: |
      @ fault switch-off corosync0
      @ fault switch-off corosync1
      @ advance 3m
      @ fault switch-on corosync0
      @ fault switch-on corosync1
  steps:
    - id: ignore
      solution: |
        {node}# ha-manager set {type}:{guest} --state ignored
        @ advance 5m
    - id: hand-back
      solution: '{node}# ha-manager set {type}:{guest} --state started'
    - id: restart-switches
      solution: |
        {work}
    - id: recovered
      solution: |
        @ until complete
        {node}# corosync-cfgtool -n
        {node}# pvecm status
      show: ['LINK:', 'Expected votes:', 'Total votes:']
      inShell: [pvecm status]
    # An older release refuses the command. The reader overlooks that, so `ha-off` has to catch it.
    - id: disarm-ha
      solution: |
        ? {node}# ha-manager crm-command disarm-ha freeze
    - id: ha-off
      solution: |
        @ until ha-off
        {node}# ha-manager status
        {all}# systemctl is-active pve-ha-lrm pve-ha-crm
      show: ['^fencing']
    - id: stop-ha
      solution: |
        {all}# systemctl stop pve-ha-lrm
        {all}# systemctl stop pve-ha-crm
    - id: arm-ha
      solution: |
        {node}# ha-manager crm-command arm-ha
    - id: start-ha
      solution: |
        {all}# systemctl start pve-ha-crm pve-ha-lrm
  conditions:
    ha-off:
      any:
        - file-contains: { host: '{node}', path: /etc/pve/ha/manager_status, text: disarmed }
        - not: { service-runs: { host: '{node}', unit: pve-ha-crm } }
    complete:
      all:
        - cluster-complete: '{nodes}'
        - total-votes: { node: '{node}', count: '{votes}' }
  verdicts:
    one-guest:
      script: |
        {node}# ha-manager set {type}:{guest} --state ignored
        @ advance 1m
        @ fault power-off PMX1
        @ advance 10m
      goals: [{ id: left-alone, not: { guest-process: '{guest}' } }]
  goals:
    - id: runs
      guest-runs: { guest: 100, node: PMX1 }
    - id: protected
      any:
        - not: { ha-resource: 100 }
        - all: [{ ha-started: 100 }, { watchdog-armed: PMX1 }]
variants:
  - { id: release-8-4, isUsual: true }
  - { id: one-guest, given: [one-guest], isUsual: true }
  - id: one-link
    layout: { hasSingleLink: true }
  - id: all-networks
    values: &all-networks
      work: |
        @ fault partition PMX1 PMX2 zeuge
        @ advance 3m
        @ fault heal
    unavoidable: [outage]
  - id: all-networks-8-4
    cluster: release-8-4
    values: *all-networks
    unavoidable: [outage]
  - id: release-7-3
    cluster: pair
    start: { release: 7.3 }
  - id: ceph-network
    start: { cluster: trio-ceph, workload: {} }
    values: { nodes: [PMX1, PMX2, PMX3] }
    setup: |
      PMX1# ha-manager add vm:100
      @ advance 1m
    given: [cuts-storage]
    follow:
      - guide: shut-down-cluster
        values: { nodes: [PMX1, PMX2, PMX3], early: PMX3 }
  - id: add-link-first
    layout: { hasSingleLink: true }
    follow: [{ guide: add-corosync-link }]
