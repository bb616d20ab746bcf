# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L1.4
revision: 2
kind: lab
lesson: L1.4
start:
  cluster: pair
  setup: |
    PMX1# qm create 100 --name erp; qm start 100
    PMX1# qm create 102 --name web; qm start 102
    PMX2# qm create 101 --name mail; qm start 101; sleep 60
    @ fault power-off PMX1
    PMX2# sleep 330; clear
steps:
  - id: who
    predict:
      options:
        both:
          quorate: PMX2
        reads:
          not: { quorate: PMX2 }
        neither: false
    solution: |
      PMX2# pvesh get /cluster/resources --type vm --output-format yaml | grep -E "name|node|status"
      PMX2# qm set 101 --description test
    questions:
      - id: hit
        options: { running: false, stopped: false, unknown: true }
      - id: write
        options: { accepted: false, locked: false, denied: true }
    show: ["status: unknown", Permission denied]
  - id: back
    solution: |
      @ fault power-on PMX1
      @ until both
      PMX2# ssh PMX1 qm start 100
    goals:
      - id: both
        all:
          - host-up: PMX1
          - members: { node: PMX2, count: 2 }
      - id: runs
        guest-process: { guest: vm:100, node: PMX1 }
