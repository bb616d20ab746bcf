# yaml-language-server: $schema=../../exercise.schema.json
format: quorate-exercise
version: 1
id: remove-dead-node
kind: lab
revision: 2
lesson: L7.1
needsNewest: true
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror sda sdb, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: web, memoryMib: 2048, storage: vmdata, diskGib: 32, replication: { schedule: '*/5' }, ha: true }
  setup: |
    PMX1# ha-manager rules add node-affinity prefer-pmx2 --resources vm:100 --nodes PMX2:2,PMX1:1
    @ advance 3m
    @ fault power-off PMX2
    @ advance 6m
steps:
  - id: check
    solution: |
      PMX1# ha-manager status
      PMX1# ls /etc/pve/nodes/PMX2/qemu-server /etc/pve/nodes/PMX2/lxc
      PMX1# pvesr list
      PMX1# cat /etc/pve/ha/rules.cfg
    questions:
      - id: left
        multiple: true
        options: { guest: false, job: true, rule: true }
    show: ['^quorum', '^lrm PMX2', '^service']
  - id: references
    solution: |
      PMX1# pvesr delete 100-0 --keep
      PMX1# ha-manager rules remove prefer-pmx2
    goals:
      - id: job
        not: { replication-job: { guest: vm:100, to: PMX2 } }
      - id: rule
        not:
          file-contains: { host: PMX1, path: /etc/pve/ha/rules.cfg, text: PMX2 }
    wait: 1m
  - id: remove
    solution: |
      PMX1# pvecm delnode PMX2
      @ advance 10s
      PMX1# pvecm qdevice remove
      @ until votes
      PMX1# pvecm status
    goals:
      - id: removed
        node-was-removed: PMX2
      - id: votes
        expected-votes: { node: PMX1, count: 1 }
      - id: device
        not: { service-runs: { host: PMX1, unit: corosync-qdevice } }
    guards:
      - id: off
        powered-off: PMX2
    show: ['Quorate:', 'Expected votes:']
  - id: clean
    solution: |
      PMX1# cp -r /etc/pve/nodes/PMX2 /root/
      PMX1# rm -r /etc/pve/nodes/PMX2
      PMX1# sed -i '/ root@PMX2$/d' /etc/pve/priv/authorized_keys
      PMX1# ls /etc/pve/nodes
    goals:
      - id: directory
        not:
          file-exists: { host: PMX1, path: /etc/pve/nodes/PMX2/pve-ssl.pem }
      - id: key
        not:
          file-contains: { host: PMX1, path: /etc/pve/priv/authorized_keys, text: root@PMX2 }
    guards:
      - id: running
        guest-in-service: vm:100
