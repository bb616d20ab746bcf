# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L3.2
kind: lab
lesson: L3.2
tool: arena
steps:
  - id: master
    questions:
      - id: longer
        computed: master-delay
        unit: s
        tolerance: 15
  - id: stuck
    questions:
      - id: lost
        computed: stalled-loss
        unit: min
        tolerance: 5
  - id: ransomware
    questions:
      - id: who
        computed: least-loss
        options:
          same: false
          ceph: false
          dual-node: false
