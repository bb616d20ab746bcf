- id: M5-P1
  type: picture
  lesson: L5.5
  source:
    title: 'OpenZFS: zpoolconcepts(7)'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#aus-vdevs-wird-ein-pool'
    en: '#vdevs-make-a-pool'
  levels: [1, 2]
  example:
    vdevs: [{ kind: mirror, disks: 2 }, { kind: mirror, disks: 2 }, { kind: mirror, disks: 2 }]
    failed: [sdc]
    resilvering: []

- id: M5-P2
  type: picture
  lesson: L5.4
  source:
    title: 'OpenZFS: zpoolconcepts(7)'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#cache-ssds-l2arc-und-special-vdev'
    en: '#cache-ssds-l2arc-and-special-vdev'
  levels: [3]
  example:
    vdevs: [{ kind: raidz2, disks: 5 }, { kind: special, disks: 1 }, { kind: cache, disks: 1 }]
    failed: [sdb]
    resilvering: []
