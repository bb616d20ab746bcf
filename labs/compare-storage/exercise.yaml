# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L10.2
kind: lab
lesson: L10.2
revision: 2
steps:
  - id: ceph
    questions:
      - id: usable
        computed: ceph-usable
        unit: TB
        tolerance: 0.1
      - id: nearfull
        computed: ceph-nearfull
        unit: TB
        tolerance: 0.1
      - id: healable
        computed: ceph-healable
        unit: TB
        tolerance: 0.1
  - id: zfs
    questions:
      - id: usable
        computed: zfs-usable
        unit: TB
        tolerance: 0.1
  - id: price
    questions:
      - id: ceph
        computed: ceph-price
        tolerance: 20
      - id: zfs
        computed: zfs-price
        tolerance: 20
