# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: NAME
kind: lab
lesson: LESSON
start:
  cluster: pair
  setup: |
    PMX1# qm create 100 --name web --memory 1024
steps:
  - id: start
    solution: |
      PMX1# qm start 100
    wait: 90s
    goals:
      - id: runs
        guest-runs: { guest: vm:100, node: PMX1 }
