# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L4.4
revision: 2
kind: lab
lesson: L4.4
view: pool
backups: [/srv/backup]
start:
  cluster: empty-pair
  setup: |
    PMX1# zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B
    PMX1# sgdisk -n 1:0:0 -t 1:8300 /dev/sde
    PMX1# mkfs.ext4 -q /dev/sde1; mkdir /srv/backup; mount /dev/sde1 /srv/backup
    PMX1# dd if=/dev/urandom of=/srv/backup/db.dump bs=1M count=64
    @ fault disk-errors PMX1 sde 20 0
    PMX1# clear
steps:
  - id: down
    predict:
      options: { passed: true, warning: false, failed: false }
    solution: |
      PMX1# lsblk
      PMX1# smartctl -a /dev/sde
    show: [part /srv/backup, overall-health, Raw_Read_Error_Rate]
    inShell: [lsblk]
    questions:
      - id: disk
        computed: disk
        options: { sda: false, sdc: false, sde: false }
      - id: errors
        computed: read-errors
  - id: safe
    solution: |
      PMX1# cp /srv/backup/db.dump /tank/; sync
    goals:
      - id: copied
        file-copy: { host: PMX1, path: /tank/db.dump, of: /srv/backup/db.dump }
    guards:
      - id: pool
        pool-healthy: { node: PMX1, pool: tank }
      - id: original
        file-size: { host: PMX1, path: /srv/backup/db.dump, size: 64 MiB }
