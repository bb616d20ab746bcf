# yaml-language-server: $schema=../exercise.schema.json
format: quorate-exercise
version: 1
id: L6.2
kind: lab
lesson: L6.2
view: pool
start:
  cluster: empty-pair
  setup: |
    PMX1# truncate -s 1G /root/f0 /root/f1; zpool create -o ashift=12 tank mirror /root/f0 /root/f1
    PMX1# zfs create tank/iso; zfs create tank/projects; zfs create -V 250M tank/vm-100-disk-0
    PMX1# dd if=/dev/urandom of=/tank/iso/debian.iso bs=1M count=150
    PMX1# dd if=/dev/urandom of=/tank/projects/film.mov bs=1M count=300
    PMX1# dd if=/dev/urandom of=/tank/projects/offer.odt bs=1M count=25; sync
    PMX1# zfs snapshot tank/projects@before-move; rm /tank/projects/film.mov; sync; clear
steps:
  - id: snapshot
    predict:
      options: { pending: false, snapshot: true, reservation: false }
    solution: |
      PMX1# zfs list -o space -r tank
      PMX1# zfs list -t snapshot -r tank
      PMX1# zfs destroy tank/projects@before-move
    show: [USEDSNAP, "tank/projects *M "]
    hidesPath: true
    goals:
      - id: room
        dataset-uses-less: { node: PMX1, dataset: tank/projects, size: 100 MiB }
    guards:
      - id: offer
        file-size: { host: PMX1, path: /tank/projects/offer.odt, size: 25 MiB }
      - id: image
        file-size: { host: PMX1, path: /tank/iso/debian.iso, size: 150 MiB }
      - id: volume
        volume-size: { node: PMX1, volume: tank/vm-100-disk-0, size: 250 MiB }
    advice:
      - id: film-back
        file-exists: { host: PMX1, path: /tank/projects/film.mov }
  - id: reservation
    solution: |
      PMX1# zfs get volsize,used,refreservation tank/vm-100-disk-0
      PMX1# zfs set refreservation=none tank/vm-100-disk-0
      PMX1# zfs list -o space -r tank
    show: [USEDREFRESERV, "tank/vm-100-disk-0 *B"]
    goals:
      - id: thin
        volume-thin: { node: PMX1, volume: tank/vm-100-disk-0 }
    guards:
      - id: volume
        volume-size: { node: PMX1, volume: tank/vm-100-disk-0, size: 250 MiB }
mistake:
  at: snapshot
  solution: |
    PMX1# rm /tank/projects/offer.odt; sync
    PMX1# zfs list -o space -r tank
  goals:
    - id: lost
      not: { file-exists: { host: PMX1, path: /tank/projects/offer.odt } }
    - id: full
      not: { dataset-uses-less: { node: PMX1, dataset: tank/projects, size: 325 MiB } }
  wayBack:
    solution: |
      PMX1# cp /tank/projects/.zfs/snapshot/before-move/offer.odt /tank/projects/; sync
      PMX1# zfs destroy tank/projects@before-move
    goals:
      - id: room
        dataset-uses-less: { node: PMX1, dataset: tank/projects, size: 100 MiB }
      - id: offer
        file-size: { host: PMX1, path: /tank/projects/offer.odt, size: 25 MiB }
