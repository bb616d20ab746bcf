# yaml-language-server: $schema=../../exercise.schema.json
format: quorate-exercise
version: 1
id: unlock-guest
kind: lab
lesson: L1.4
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror sda sdb, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: web, memoryMib: 2048, storage: vmdata, diskGib: 32 }
  setup: |
    {node}# {qm} snapshot {guest} {snapshot}
    {node}# zfs destroy {dataset}/{prefix}-{guest}-disk-0@before-update
    {node}# {qm} shutdown {guest}
    ? {node}# {qm} delsnapshot {guest} {snapshot}
    @ advance 2m
steps:
  - id: check
    solution: |
      {node}# {qm} start {guest}
      {node}# {qm} config {guest}
      {node}# pvenode task list --source active
      {node}# pvenode task list --errors --vmid {guest}
    questions:
      - id: lock
        options: { backup: false, snapshot-delete: true, migrate: false }
    show: ['VM is locked', '^lock:', qmdelsnapshot]
    inShell: ['{qm} config {guest}']
  - id: unlock
    solution: |
      {node}# {qm} unlock {guest}
    goals:
      - id: unlocked
        vm-changeable: vm:100
  - id: start
    solution: |
      {node}# {qm} listsnapshot {guest}
      {node}# {qm} delsnapshot {guest} {snapshot} --force
      {node}# {qm} start {guest}
      {node}# {qm} status {guest}
    goals:
      - id: tidy
        not:
          file-contains: { host: PMX1, path: /etc/pve/qemu-server/100.conf, text: '[before-update]' }
      - id: runs
        guest-runs: { guest: vm:100, node: PMX1 }
    wait: 2m
guide:
  names:
    node: { kind: node, example: PMX1 }
    guest: { kind: guest, example: 100 }
    snapshot: { kind: snapshot, example: before-update }
  values: { dataset: tank }
  goals:
    - id: runs
      guest-runs: '{guest}'
