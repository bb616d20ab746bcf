# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L9.1
kind: lab
lesson: L9.1
start:
  cluster: pair-qdevice
  setup: |
    PMX1# truncate -s 1G /root/f0 /root/f1 /root/f2 /root/f3
    PMX1# zpool create -o ashift=12 r1 raidz1 /root/f0 /root/f1 /root/f2
steps:
  - id: attach
    solution: |
      PMX1# man -P cat zpool-attach
      PMX1# zfs version; zpool get feature@raidz_expansion r1
    questions:
      - id: widen
        computed: widen
        options: { widens: true, refuses: false, single: false }
  - id: patience
    solution: |
      PMX1# man -P cat ha-manager
    questions:
      - { id: round, computed: round, unit: s, errors: { at-once: 0 } }
  - id: tie
    predict:
      options:
        first:
          quorate: PMX1
        second:
          quorate: PMX2
        neither: false
    solution: |
      PMX1# man -P cat corosync-qdevice
      @ fault switch-off corosync0
      @ fault switch-off corosync1
      @ until apart
      PMX1# pvecm status
    goals:
      - id: apart
        all:
          - node-missing: { node: PMX1, peer: PMX2 }
          - node-missing: { node: PMX2, peer: PMX1 }
          - not: { any: [{ isolated: PMX1 }, { isolated: PMX2 }] }
          - any: [{ qdevice-votes: PMX1 }, { qdevice-votes: PMX2 }]
          - not: { all: [{ quorate: PMX1 }, { quorate: PMX2 }] }
    advice:
      - id: no-tie
        any:
          - isolated: PMX1
          - isolated: PMX2
          - powered-off: PMX1
          - powered-off: PMX2
          - powered-off: zeuge
    questions:
      - id: winner
        options: { chance: false, lowest: true, fastest: false }
    show: ["Quorate:"]
