# The clusters on which every guide is played. Guests 100 and 150 run on PMX1, and no HA rule exists. Both have "Start at boot", and
# have written since their last replication. HA never manages 150.
- id: pair-qdevice
  values: { nodes: [PMX1, PMX2], votes: 3, replica: PMX2, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: pair-qdevice
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5', to: [PMX2] }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15', to: [PMX2] } }
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
- id: pair
  values: { nodes: [PMX1, PMX2], votes: 2, replica: PMX2, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: pair
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5', to: [PMX2] }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15', to: [PMX2] } }
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
# Left to itself, HA chooses PMX2, which has no replica.
- id: trio-one-replica
  values: { nodes: [PMX1, PMX2, PMX3], votes: 3, replica: PMX3, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: trio
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5', to: [PMX3] }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15', to: [PMX3] } }
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
- id: trio-two-replicas
  values: { nodes: [PMX1, PMX2, PMX3], votes: 3, replica: PMX3, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: trio
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5' }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15' } }
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
- id: zfs-root
  values: { nodes: [PMX1, PMX2], votes: 3, replica: PMX2, type: vm, pool: rpool, dataset: rpool/data, storage: local-zfs }
  start:
    cluster: pair-zfs-root
    workload:
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: local-zfs, diskGib: 4, replication: { schedule: '*/5', to: [PMX2] }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: local-zfs, diskGib: 1, replication: { schedule: '*/15', to: [PMX2] } }
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
- id: container
  values: { nodes: [PMX1, PMX2], votes: 3, replica: PMX2, type: ct, pool: tank, dataset: tank, storage: vmdata }
  given: [container]
  start:
    cluster: pair-qdevice
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: ct, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5', to: [PMX2] }, ha: true }
        - { id: 150, type: ct, name: files, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/15', to: [PMX2] } }
    setup: |
      PMX1# pct set 100 --onboot 1
      PMX1# pct set 150 --onboot 1
      @ advance 30s
- id: no-ha
  values: { nodes: [PMX1, PMX2], votes: 3, replica: PMX2, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: pair-qdevice
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5', to: [PMX2] } }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15', to: [PMX2] } }
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
- id: after-failover
  values: { nodes: [PMX1, PMX2], votes: 3, replica: PMX2, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: pair-qdevice
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, host: PMX2, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5' }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15' } }
    setup: |
      PMX2# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 2m
      @ fault power-off PMX2
      @ advance 5m
      @ fault power-on PMX2
      @ advance 13m
- id: release-8-4
  values: { nodes: [PMX1, PMX2], votes: 3, replica: PMX2, type: vm, pool: tank, dataset: tank, storage: vmdata }
  start:
    cluster: pair-qdevice
    workload:
      pools: [{ name: tank, vdevs: mirror sda sdb, storage: vmdata }]
      guests:
        - { id: 100, type: vm, name: web, memoryMib: 512, storage: vmdata, diskGib: 4, replication: { schedule: '*/5', to: [PMX2] }, ha: true }
        - { id: 150, type: vm, name: files, memoryMib: 512, storage: vmdata, diskGib: 1, replication: { schedule: '*/15', to: [PMX2] } }
    release: 8.4
    setup: |
      PMX1# qm set 100 --onboot 1
      PMX1# qm set 150 --onboot 1
      @ advance 30s
