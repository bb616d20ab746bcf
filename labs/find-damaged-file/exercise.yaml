# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L5.1
revision: 2
kind: lab
lesson: L5.1
view: pool
backups: [/root/monday, /root/sunday]
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 1G /root/disk.img; zpool create archive /root/disk.img
    PMX1# dd if=/dev/urandom of=/archive/offer.dat bs=1M count=60 2> /dev/null
    PMX1# dd if=/dev/urandom of=/archive/accounts.dat bs=1M count=60 2> /dev/null
    PMX1# dd if=/dev/urandom of=/archive/photos.dat bs=1M count=60 2> /dev/null
    PMX1# mkdir monday sunday; cp /archive/*.dat monday; cp /archive/*.dat sunday; zpool sync
    PMX1# dd if=/dev/urandom of=/root/disk.img bs=1M count=8 seek=100 conv=notrunc 2> /dev/null; clear
steps:
  - id: find
    predict:
      options:
        online: { pool-state: { node: PMX1, pool: archive, state: ONLINE } }
        degraded: { pool-state: { node: PMX1, pool: archive, state: DEGRADED } }
        faulted: { pool-state: { node: PMX1, pool: archive, state: FAULTED } }
    solution: |
      PMX1# zpool scrub -w archive
      PMX1# zpool status -v archive
    show: [" state: ", "errors: ", /archive/*.dat]
    goals:
      - id: scrubbed
        scrub-finished: { node: PMX1, pool: archive }
      - id: known
        file-damaged: { node: PMX1, pool: archive }
    advice:
      - id: too-early
        goal: known
        scrub-finished: { node: PMX1, pool: archive }
    questions:
      - id: file
        options:
          offer: { file-damaged: { node: PMX1, pool: archive, file: offer.dat } }
          accounts: { file-damaged: { node: PMX1, pool: archive, file: accounts.dat } }
          photos: { file-damaged: { node: PMX1, pool: archive, file: photos.dat } }
  - id: restore
    solution: |
      PMX1# rm /archive/accounts.dat; cp /root/monday/accounts.dat /archive/
      PMX1# zpool sync; zpool clear archive; zpool scrub -w archive
      PMX1# zpool status -v archive
    show: ["scan: scrub", "errors: "]
    goals:
      - id: whole
        scrub-clean: { node: PMX1, pool: archive }
      - id: zero
        not: { error-counted: { node: PMX1, pool: archive } }
    guards:
      - id: back
        file-copy: { host: PMX1, path: /archive/accounts.dat, of: /root/sunday/accounts.dat }
      - id: others
        all:
          - file-copy: { host: PMX1, path: /archive/offer.dat, of: /root/sunday/offer.dat }
          - file-copy: { host: PMX1, path: /archive/photos.dat, of: /root/sunday/photos.dat }
    advice:
      - id: backup-lost
        not: { file-size: { host: PMX1, path: /root/monday/accounts.dat, size: 60 MiB } }
mistake:
  at: restore
  solution: |
    PMX1# cp /archive/*.dat /root/monday
    PMX1# ls -l /root/monday
  goals:
    - id: gone
      not: { file-size: { host: PMX1, path: /root/monday/accounts.dat, size: 60 MiB } }
  wayBack:
    solution: |
      PMX1# rm /archive/accounts.dat; cp /root/sunday/accounts.dat /archive/
      PMX1# zpool sync; zpool clear archive; zpool scrub -w archive
    goals:
      - id: back
        file-copy: { host: PMX1, path: /archive/accounts.dat, of: /root/sunday/accounts.dat }
      - id: whole
        scrub-clean: { node: PMX1, pool: archive }
