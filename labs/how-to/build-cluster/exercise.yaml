# yaml-language-server: $schema=../../exercise.schema.json
# The lab practises the guide's tests on a finished cluster, because labs/build-dual-node practises the build.
format: quorate-exercise
version: 1
id: build-cluster
kind: lab
lesson: L8.1
start:
  cluster: pair-qdevice
  workload:
    pools:
      - { name: tank, vdevs: mirror nvme0n1 nvme1n1, storage: vmdata }
    guests:
      - { id: 100, type: vm, name: test, memoryMib: 1024, storage: vmdata, diskGib: 4, replication: { schedule: '*/5' }, ha: true }
steps:
  - id: cable
    solution: |
      @ fault unplug {first} {port0}
      @ until one-link
      {first}# corosync-cfgtool -s
    goals:
      - id: one-link
        links-connected: { node: '{first}', count: 1 }
    guards:
      - id: other-cable
        cable-seated: { host: '{second}', nic: '{port0}' }
      - id: complete
        cluster-complete: ['{first}', '{second}']
    show: ['^LINK', connected]
  - id: reconnect
    solution: |
      @ fault plug {first} {port0}
    goals:
      - id: two-links
        links-connected: { node: '{first}', count: 2 }
  - id: plug
    solution: |
      @ fault power-off {first}
      @ until runs
      {second}# ha-manager status
    goals:
      - id: runs
        guest-runs: { guest: '{guest}', node: '{second}' }
    show: ['^quorum', '^service']
    timeout: 10m
  - id: return
    solution: |
      @ fault power-on {first}
      @ until copied
      {second}# pvesr status
    goals:
      - id: copied
        all:
          - cluster-complete: ['{first}', '{second}']
          - replicated: { guest: '{guest}', to: '{first}' }
    wait: 10m
    timeout: 40m
guide:
  names:
    first: { kind: node, format: new-node, example: PMX1, role: node, taken: [localhost] }
    second: { kind: node, format: new-node, example: PMX2, differsFrom: [first], role: false, taken: [localhost] }
    witness: { kind: node, format: new-node, example: zeuge, differsFrom: [first, second], role: false, taken: [localhost] }
    firstLan: { kind: address, example: 192.0.2.11 }
    secondLan: { kind: address, example: 192.0.2.12, differsFrom: [firstLan], subnetOf: firstLan }
    witnessLan: { kind: address, example: 192.0.2.20, differsFrom: [firstLan, secondLan], versionOf: firstLan }
    domain: { kind: word, format: domain, example: example.net }
    gateway: { kind: address, format: gateway, example: 192.0.2.1, differsFrom: [firstLan, secondLan, witnessLan], subnetOf: firstLan }
    dns: { kind: address, example: 192.0.2.1, differsFrom: [firstLan, secondLan] }
    first0: { kind: address, example: 10.10.10.11, cable: link0 }
    second0: { kind: address, example: 10.10.10.12, cable: link0, differsFrom: [first0] }
    first1: { kind: address, example: 10.10.20.11, cable: link1, if: '!two-ports' }
    second1: { kind: address, example: 10.10.20.12, cable: link1, differsFrom: [first1], if: '!two-ports' }
    firstCopy: { kind: address, example: 10.10.30.11, cable: copy, if: copy-port }
    secondCopy: { kind: address, example: 10.10.30.12, cable: copy, differsFrom: [firstCopy], if: copy-port }
    port0: { kind: interface, example: eno2 }
    port1: { kind: interface, example: eno3, differsFrom: [port0], if: '!two-ports' }
    copyPort: { kind: interface, example: eno4, differsFrom: [port0, port1], if: copy-port }
    copyNetwork: { kind: network, example: 10.10.30.0/24, cable: copy, if: copy-port }
    cluster: { kind: cluster, example: pve-cluster }
    pool: { kind: pool, format: new-pool, example: tank, role: false, taken: [rpool] }
    disk1: { kind: disk, example: nvme-A }
    disk2: { kind: disk, example: nvme-B }
    disk3: { kind: disk, example: nvme-C }
    disk4: { kind: disk, example: nvme-D }
    storage: { kind: storage, example: vmdata, role: false, taken: [local, local-zfs, backup] }
    guest: { kind: guest, example: 100, role: false }
    nas: { kind: address, format: host, example: 192.0.2.30, differsFrom: [firstLan, secondLan] }
    export: { kind: path, example: /export/backup }
  # `repair` is what the reader does to the cables.
  values: { lanPort: eno1, secondLink: '{port1}', repair: '@ fault plug {second} {port1}' }
  given: [shell, copy-port]
  setup: ''
  unavoidable: [outage, data-loss, fenced]
  steps:
    - id: used
      solution: |
        {all}# ls /etc/pve/qemu-server/ /etc/pve/lxc/ /etc/corosync/
    - id: installed
      solution: |
        {all}# zpool status rpool
      show: ['state:', mirror, part3]
    # In nano, \u0017 searches, \u000b cuts the line and \u0018 exits.
    - id: edit
      solution: |
        {first}# nano /etc/network/interfaces
        @ type {first} "\u0017iface {port0}\r\u000bauto {port0}\riface {port0} inet static\r  address {first0}/24\r"
        @ type {first} "\u0017iface {port1}\r\u000bauto {port1}\riface {port1} inet static\r  address {first1}/24\r"
        @ type {first} "\u0017iface {copyPort}\r\u000bauto {copyPort}\riface {copyPort} inet static\r  address {firstCopy}/24\r\u0018y\r"
        {second}# nano /etc/network/interfaces
        @ type {second} "\u0017iface {port0}\r\u000bauto {port0}\riface {port0} inet static\r  address {second0}/24\r"
        @ type {second} "\u0017iface {port1}\r\u000bauto {port1}\riface {port1} inet static\r  address {second1}/24\r"
        @ type {second} "\u0017iface {copyPort}\r\u000bauto {copyPort}\riface {copyPort} inet static\r  address {secondCopy}/24\r\u0018y\r"
        {all}# ifreload -a
    - id: ping
      solution: |
        {first}# ping -c 2 -I {port0} {second0}; ping -c 2 -I {port1} {second1}
      show: [packet loss]
    - id: ping-one
      solution: |
        {first}# ping -c 2 -I {port0} {second0}
    - id: ping-copy
      solution: |
        {first}# ping -c 2 -I {copyPort} {secondCopy}
    - id: ports
      solution: |
        {all}# ip -br address
    - id: recable
      solution: |
        {repair}
        @ advance 10s
    - id: update
      solution: |
        {all}# apt update && apt dist-upgrade
        {all}# reboot
        @ advance 3m
    - id: time
      solution: |
        {all}# timedatectl
      show: [Time zone, synchronized]
    - id: create
      solution: |
        {first}# pvecm create {cluster} --link0 {first0} --link1 {first1}
        @ advance 10s
    - id: join
      solution: |
        {second}# pvecm add {firstLan} --link0 {second0} --link1 {second1}
        @ answer "password" proxmox
        @ answer "yes/no" yes
        @ until joined
      show: [successfully added]
    - id: create-lan
      solution: |
        {first}# pvecm create {cluster} --link0 {first0} --link1 {firstLan}
        @ advance 10s
    - id: join-lan
      solution: |
        {second}# pvecm add {firstLan} --link0 {second0} --link1 {secondLan}
        @ answer "password" proxmox
        @ answer "yes/no" yes
        @ until joined
    - id: links
      solution: |
        {first}# corosync-cfgtool -n
    - id: witness
      solution: |
        {witness}# apt update && apt install -y corosync-qnetd
        {witness}# echo 'PermitRootLogin yes' > /etc/ssh/sshd_config.d/root.conf
        {witness}# systemctl restart ssh
    - id: qdevice
      solution: |
        {all}# apt install -y corosync-qdevice
        {first}# pvecm qdevice setup {witnessLan}
        @ answer "yes/no" yes
        @ answer "password" proxmox
        @ until voting
    - id: votes
      solution: |
        {first}# pvecm status
      show: ['Total votes:', ',NMW']
      inShell: [pvecm status]
    - id: lock-witness
      solution: |
        {witness}# rm /etc/ssh/sshd_config.d/root.conf && systemctl restart ssh
    - id: disks
      solution: |
        {all}# ls -l /dev/disk/by-id
      show: ['nvme-', 'part3']
    - id: pools
      solution: |
        {first}# zpool create -o ashift=12 {pool} mirror /dev/disk/by-id/{disk1} /dev/disk/by-id/{disk2}
        {second}# zpool create -o ashift=12 {pool} mirror /dev/disk/by-id/{disk3} /dev/disk/by-id/{disk4}
    - id: storage
      solution: |
        {first}# pvesm add zfspool {storage} --pool {pool} --content images,rootdir --sparse 1
        {second}# pvesm status
    - id: copy-network
      solution: |
        {first}# pvesh set /cluster/options --migration type=secure,network={copyNetwork}
    - id: guest
      solution: |
        {first}# qm create {guest} --name test --memory 1024 --scsi0 {storage}:4 --net0 virtio,bridge=vmbr0 --boot order=scsi0
        {first}# qm start {guest}
    - id: replicate
      solution: |
        {first}# pvesr create-local-job {guest}-0 {second} --schedule '*/5'
        @ until replicated
        {first}# pvesr status
    - id: migrate
      solution: |
        {first}# qm migrate {guest} {second} --online --with-local-disks
        {second}# qm migrate {guest} {first} --online --with-local-disks
      show: [migration finished]
    - id: ha
      solution: |
        {first}# ha-manager add vm:{guest} --state started
        @ until protected
        {first}# ha-manager status
      show: ['^quorum', '^service']
    - id: nfs
      solution: |
        {first}# pvesm add nfs backup --server {nas} --export {export} --content backup --prune-backups keep-daily=7,keep-weekly=4
    - id: backup
      solution: |
        {first}# pvesh create /cluster/backup --id nightly --schedule 21:00 --all 1 --storage backup --compress zstd
    - id: disarm
      solution: |
        {first}# ha-manager crm-command disarm-ha freeze
        @ until disarmed
        {first}# ha-manager status
      show: ['^fencing']
    - id: cable1
      solution: |
        @ until redundant
        @ fault unplug {first} {port1}
        @ advance 30s
        {first}# corosync-cfgtool -s
        @ until single-link
        @ fault plug {first} {port1}
        @ until redundant
      show: ['^LINK', connected]
    - id: copy-cable
      solution: |
        @ fault unplug {first} {copyPort}
        @ advance 30s
        {first}# corosync-cfgtool -s
        @ until redundant
        @ fault plug {first} {copyPort}
      show: ['^LINK', connected]
    - id: arm
      solution: |
        {first}# ha-manager crm-command arm-ha
        @ advance 2m
        {first}# ha-manager status
      show: ['^fencing', '^service']
    - id: fence
      solution: |
        @ advance 2m
        @ fault unplug {second} {port0}
        @ fault unplug {second} {secondLink}
        @ advance 4m
        {first}# ha-manager status
    - id: rebooted
      solution: |
        @ fault plug {second} {port0}
        @ fault plug {second} {secondLink}
        @ advance 1m
        {second}# uptime
        @ until replicated
    - id: monitor
      solution: |
        {all}# pvesh get /nodes/localhost/replication --output-format json
        {all}# zpool status -x
  conditions:
    disarmed: { file-contains: { host: '{first}', path: /etc/pve/ha/manager_status, text: disarmed } }
    single-link: { links-connected: { node: '{first}', count: 1 } }
    redundant: { links-redundant: ['{first}', '{second}'] }
    joined: { cluster-complete: ['{first}', '{second}'] }
    voting: { total-votes: { node: '{first}', count: 3 } }
    replicated: { replicated: { guest: '{guest}', to: '{second}' } }
    protected: { ha-started: '{guest}' }
  signs:
    used: { in: ls /etc/pve, shows: '\.conf\b' }
    unreachable: { in: ping, shows: '100% packet loss' }
  # Each wiring survives the loss of link 0. With a single LAN cable, HA leaves the guest out of reach.
  verdicts:
    five-ports: &redundant
      isAtEnd: true
      script: |
        @ fault unplug {first} {port0}
        @ advance 5m
      goals: [{ id: runs, guest-runs: { guest: '{guest}', node: '{first}' } }]
    four-ports: *redundant
    two-ports:
      isAtEnd: true
      script: |
        @ fault unplug {first} {lanPort}
        @ advance 10m
      goals:
        - { id: stays, guest-process: { guest: '{guest}', node: '{first}' } }
  goals:
    - id: failed-over
      guest-runs: { guest: '{guest}', node: '{first}' }
    - id: fenced
      watchdog-fired: '{second}'
    - id: votes
      total-votes: { node: '{first}', count: 3 }
    - id: links
      links-redundant: ['{first}', '{second}']
    - id: copied
      replicated: { guest: '{guest}', to: '{second}' }
variants:
  - id: example
    # The installer configures only the LAN, and Debian refuses root's password.
    setup: &fresh |
      {first}# sed -i -E '/^auto ({port0}|{port1}|{copyPort})$/,+2{/^iface/!d;s/static/manual/}' /etc/network/interfaces && ifreload -a
      {second}# sed -i -E '/^auto ({port0}|{port1}|{copyPort})$/,+2{/^iface/!d;s/static/manual/}' /etc/network/interfaces && ifreload -a
      {first}# pvesm add zfspool local-zfs --pool rpool/data --sparse 1
      {witness}# sed -i '/^PermitRootLogin/d' /etc/ssh/sshd_config && systemctl reload ssh
    start: &servers
      workload: {}
      cluster:
        name: servers
        startEpochMs: 1772438400000
        networks:
          - { name: lan, label: LAN, prefixLength: 24, nic: eno1 }
          - { name: corosync0, label: Corosync 1, prefixLength: 24, nic: eno2 }
          - { name: corosync1, label: Corosync 2, prefixLength: 24, nic: eno3 }
          - { name: replication, label: Replication, prefixLength: 24, nic: eno4 }
        hosts:
          - name: PMX1
            role: pve
            addresses: { lan: 192.0.2.11, corosync0: 10.10.10.11, corosync1: 10.10.20.11, replication: 10.10.30.11 }
            bootMirror: [sda, sdb]
            disks:
              - { device: sda, byId: ata-SSD240-101, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: sdb, byId: ata-SSD240-102, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: nvme0n1, byId: nvme-A, sizeBytes: 960197124096, sectorBytes: 512 }
              - { device: nvme1n1, byId: nvme-B, sizeBytes: 960197124096, sectorBytes: 512 }
          - name: PMX2
            role: pve
            addresses: { lan: 192.0.2.12, corosync0: 10.10.10.12, corosync1: 10.10.20.12, replication: 10.10.30.12 }
            bootMirror: [sda, sdb]
            disks:
              - { device: sda, byId: ata-SSD240-201, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: sdb, byId: ata-SSD240-202, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: nvme0n1, byId: nvme-C, sizeBytes: 960197124096, sectorBytes: 512 }
              - { device: nvme1n1, byId: nvme-D, sizeBytes: 960197124096, sectorBytes: 512 }
          - { name: zeuge, role: witness, addresses: { lan: 192.0.2.20 } }
          - { name: nas, role: storage, addresses: { lan: 192.0.2.30 }, exports: [/export/backup] }
  - id: other-names
    setup: *fresh
    values:
      { first: hv-b, second: hv-a, witness: quorum, cluster: office, pool: data, storage: zfs-data, guest: 4711,
        firstLan: 192.168.7.52, secondLan: 192.168.7.51, witnessLan: 192.168.7.5, nas: 192.168.7.9, export: /volume1/pve,
        first0: 172.16.0.2, second0: 172.16.0.1, first1: 172.16.1.2, second1: 172.16.1.1, firstCopy: 172.16.9.2, secondCopy: 172.16.9.1,
        port0: nic2, port1: nic3, copyPort: nic4, copyNetwork: 172.16.9.0/24,
        disk1: ata-DC600M_50026B01, disk2: ata-DC600M_50026B02, disk3: ata-DC600M_50026B03, disk4: ata-DC600M_50026B04 }
    start:
      workload: {}
      cluster:
        name: servers
        startEpochMs: 1772438400000
        networks:
          - { name: lan, label: LAN, prefixLength: 24, nic: nic0 }
          - { name: corosync0, label: Corosync 1, prefixLength: 24, nic: nic2 }
          - { name: corosync1, label: Corosync 2, prefixLength: 24, nic: nic3 }
          - { name: replication, label: Replication, prefixLength: 24, nic: nic4 }
        hosts:
          - name: hv-b
            role: pve
            addresses: { lan: 192.168.7.52, corosync0: 172.16.0.2, corosync1: 172.16.1.2, replication: 172.16.9.2 }
            bootMirror: [nvme0n1, nvme1n1]
            disks:
              - { device: nvme0n1, byId: nvme-boot1, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: nvme1n1, byId: nvme-boot2, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: sda, byId: ata-DC600M_50026B01, sizeBytes: 1920383410176, sectorBytes: 512 }
              - { device: sdb, byId: ata-DC600M_50026B02, sizeBytes: 1920383410176, sectorBytes: 512 }
          - name: hv-a
            role: pve
            addresses: { lan: 192.168.7.51, corosync0: 172.16.0.1, corosync1: 172.16.1.1, replication: 172.16.9.1 }
            bootMirror: [nvme0n1, nvme1n1]
            disks:
              - { device: nvme0n1, byId: nvme-boot3, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: nvme1n1, byId: nvme-boot4, sizeBytes: 240057409536, sectorBytes: 512 }
              - { device: sda, byId: ata-DC600M_50026B03, sizeBytes: 1920383410176, sectorBytes: 512 }
              - { device: sdb, byId: ata-DC600M_50026B04, sizeBytes: 1920383410176, sectorBytes: 512 }
          - { name: quorum, role: witness, addresses: { lan: 192.168.7.5 } }
          - { name: nas, role: storage, addresses: { lan: 192.168.7.9 }, exports: [/volume1/pve] }
  - { id: no-copy-port, start: *servers, setup: *fresh, given: [shell] }
  - id: two-ports
    start: *servers
    setup: |
      @ fault unplug PMX1 eno3
      @ fault unplug PMX1 eno4
    values: { secondLink: '{lanPort}' }
    given: [two-ports]
  - id: loose-cable
    start: *servers
    setup: '@ fault unplug PMX2 eno3'
    given: [copy-port]
  # The simulator cannot move a cable. Swapping the addresses of two ports has the same effect.
  - id: crossed-links
    start: *servers
    setup: &cross-links PMX2# sed -i 's/eno2/PORT/;s/eno3/eno2/;s/PORT/eno3/' /etc/network/interfaces && ifreload -a
    values: { repair: *cross-links }
    given: [copy-port]
  - id: crossed-link0-copy
    start: *servers
    setup: &cross-0 PMX2# sed -i 's/eno2/PORT/;s/eno4/eno2/;s/PORT/eno4/' /etc/network/interfaces && ifreload -a
    values: { repair: *cross-0 }
    given: [copy-port]
  - id: crossed-link1-copy
    start: *servers
    setup: &cross-1 PMX2# sed -i 's/eno3/PORT/;s/eno4/eno3/;s/PORT/eno4/' /etc/network/interfaces && ifreload -a
    values: { repair: *cross-1 }
    given: [copy-port]
  - id: one-server-in-use
    start: { cluster: empty-pair, workload: {} }
    setup: |
      PMX1# zpool create tank mirror nvme0n1 nvme1n1 && pvesm add zfspool vmdata --pool tank --nodes PMX1
      PMX1# qm create 100 --scsi0 vmdata:4 && qm start 100
      PMX1# pvecm create pve-cluster --link0 10.10.10.11 --link1 10.10.20.11
      @ advance 1m
    follow:
      - guide: add-node
        values: { node: PMX1, address: 192.0.2.11, new: PMX2, link0: 10.10.10.12, link1: 10.10.20.12, nodes: PMX1, allowed: PMX1 }
