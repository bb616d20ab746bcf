# yaml-language-server: $schema=../../exercise.schema.json
format: quorate-exercise
version: 1
id: start-without-quorum
kind: lab
lesson: L1.3
start:
  cluster: pair
  workload:
    pools:
      - { name: tank, vdevs: mirror sda sdb, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: web, memoryMib: 2048, storage: vmdata, diskGib: 32, replication: { schedule: '*/5' } }
  setup: |
    @ fault power-off PMX2
    @ fault reset PMX1
    @ advance 3m
steps:
  - id: check
    solution: |
      {node}# pvecm status
      {node}# ping -c 2 {address}
    questions:
      - id: proof
        options: { ping: false, status: false, power: true }
    show: ['^Nodes:', 'Quorate:', 'Expected votes:', 'Total votes:', 'Flags:', received]
    inShell: [pvecm status]
  - id: start
    solution: |
      {node}# pvecm expected {count}
      @ until quorate
      {node}# {qm} start {guest}
      {node}# {qm} status {guest}
    goals:
      - id: quorate
        quorate: '{node}'
      - id: runs
        guest-process: { guest: vm:100, node: PMX1 }
    guards:
      - id: off
        powered-off: PMX2
  - id: return
    solution: |
      @ fault power-on {failed}
      @ until complete
      {node}# pvecm status
    goals:
      - id: complete
        cluster-complete: '{nodes}'
      - id: expected
        expected-votes: { node: PMX1, count: 2 }
    show: ['Quorate:', 'Expected votes:', 'Total votes:']
guide:
  names:
    node: { kind: node, example: PMX1 }
    count: { kind: number, example: 1 }
    address: { kind: address, example: 192.0.2.12, role: failed }
    guest: { kind: guest, example: 100 }
  values: { failed: PMX2, alsoFailed: zeuge, nodes: [PMX1, PMX2], votes: 2 }
  given: [repaired]
  setup: |
    @ fault power-off {alsoFailed}
    @ fault power-off {failed}
    @ fault reset {node}
    @ advance 4m
  steps:
    - id: status
      solution: '? {node}# pvecm status'
    - id: verify
      solution: '{node}# pvecm status'
      inShell: [pvecm status]
    - id: override
      solution: |
        {all}# systemctl stop corosync-qdevice
        {all}# corosync-cmapctl -s quorum.device.votes u32 0
    - id: guests
      solution: |
        @ advance 5m
        {node}# qm list; pct list
        {node}# ha-manager status
    - id: switch-on
      solution: |
        @ fault power-on {alsoFailed}
    - id: undo
      solution: |
        {node}# corosync-cfgtool -R
        {all}# systemctl start corosync-qdevice
        @ advance 30s
  signs:
    blocked: { in: pvecm status, shows: '^Quorate: +No' }
    has-quorum: { in: pvecm status, shows: '^Quorate: +Yes' }
    answers: { in: ping, shows: bytes from }
    stopped: { in: qm list, shows: '^ *{guest} .*stopped' }
    error: { in: ha-manager status, shows: '^service \w+:{guest} \(\S+, error' }
    no-vote: { in: pvecm status, shows: ',NV,' }
  verdicts:
    lower:
      script: &lower |
        ? {node}# pvecm expected {count}
        @ advance 20s
      goals: [{ id: quorate, quorate: '{node}' }]
    qdevice-first:
      script: *lower
      goals: [{ id: blocked, not: { quorate: '{node}' } }]
  goals:
    - id: quorate
      quorate: '{node}'
  later:
    script: '@ advance 10m'
    goals:
      - id: runs
        guest-in-service: '{guest}'
      - id: votes
        total-votes: { node: '{node}', count: '{votes}' }
variants:
  - { id: trio-one-replica, values: { alsoFailed: PMX3 } }
  - { id: trio-two-replicas, values: { alsoFailed: PMX3 } }
  - id: four-nodes
    cluster: no-ha
    start: { cluster: 4-nodes }
    values: { count: 2, alsoFailed: PMX3, nodes: [PMX1, PMX2, PMX3, PMX4], votes: 4 }
  - id: service-stopped
    cluster: no-ha
    setup: |
      @ fault power-off zeuge
      @ fault power-off PMX2
      @ advance 2m
      PMX1# systemctl stop corosync-qdevice
  - id: guest-on-failed-node
    cluster: pair-qdevice
    values: { node: PMX2, failed: PMX1, address: 192.0.2.11 }
    unavoidable: [data-loss]
    # The rule would move the guest back. The snapshot marks the writes since the last replication.
    setup: |
      PMX1# ha-manager rules add node-affinity home --resources vm:100 --nodes PMX1:2,PMX2:1
      @ advance 7m
      PMX1# zfs snapshot tank/vm-100-disk-0@unreplicated
      @ fault power-off zeuge
      @ fault power-off PMX1
      @ advance 4m
    follow: [{ guide: after-failover }]
    later:
      goals:
        - id: original
          snapshot-exists: { node: PMX1, dataset: tank/old-vm-100-disk-0, name: unreplicated }
  - id: has-quorum
    cluster: pair-qdevice
    setup: |
      @ fault power-off PMX2
      @ advance 1m
  - id: no-corosync
    cluster: no-ha
    setup: |
      @ advance 2m
      PMX1# systemctl stop corosync
  - id: guest-waits-for-ha
    cluster: pair-qdevice
    values: { node: PMX2 }
    setup: |
      @ advance 2m
      @ fault power-off PMX1
      @ advance 40s
    follow: [{ guide: node-down, given: [] }]
  - id: broken-links
    setup: |
      @ fault unplug PMX2 eno2
      @ fault unplug PMX2 eno3
      @ advance 1m
    follow:
      - { guide: rejoin-node, values: { votes: 2, repair: "@ fault plug PMX2 eno2\n@ fault plug PMX2 eno3" }, goals: [{ id: runs, quorate: PMX1 }] }
  - id: out-of-reach
    given: [unconfirmed]
    setup: |
      @ fault partition PMX1 PMX2
      @ advance 1m
  - id: two-of-three-lost
    cluster: trio-two-replicas
    values: { alsoFailed: PMX3, votes: 1 }
    given: [lost]
    follow:
      - { guide: remove-dead-node }
      - { guide: remove-dead-node, values: { dead: PMX3, address: 192.0.2.13 } }
  - id: node-and-qdevice-lost
    cluster: pair-qdevice
    values: { votes: 1 }
    given: [lost]
    follow: [{ guide: remove-dead-node, given: [witness-lost] }]
  # The override stays in force. The guest was on the node that stays off.
  - id: stays-off
    cluster: pair
    given: []
    values: &alone { node: PMX2, failed: PMX1, address: 192.0.2.11, votes: 1 }
    unavoidable: [data-loss]
  - { id: stays-off-with-qdevice, cluster: pair-qdevice, given: [], values: *alone, unavoidable: [data-loss] }
  - id: qdevice-lost
    cluster: pair-qdevice
    setup: |
      zeuge# apt purge -y corosync-qnetd
      @ fault power-off PMX2
      @ advance 5m
    follow: [{ guide: replace-qdevice }]
  - id: from-replica
    cluster: no-ha
    values: { node: PMX2, failed: PMX1, address: 192.0.2.11 }
    given: [left-behind, repaired]
    follow: [{ guide: start-from-replica }, { guide: after-failover }]
  - id: survivor-without-replica
    cluster: trio-one-replica
    values: { node: PMX2, failed: PMX1, alsoFailed: PMX3, address: 192.0.2.11 }
    follow:
      - { guide: clear-ha-error, values: { node: PMX2, replica: PMX1, holders: 'PMX1,PMX3' }, given: [back] }
