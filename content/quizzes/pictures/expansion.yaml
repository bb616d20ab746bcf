- id: M6-P1
  type: picture
  lesson: L6.3
  source:
    title: 'OpenZFS: zpool-add(8), zpool-attach(8) and zpool-replace(8)'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#pool-erweitern-add-attach-oder-replace'
    en: '#expanding-a-pool-add-attach-or-replace'
  levels: [1, 2, 3]
  only: { task: grow }
  example:
    task: grow
    vdevs: [{ kind: mirror, disks: [2, 2] }, { kind: mirror, disks: [4, 4] }]
    newDisks: 2
    newTb: 4
    pve: 9

- id: M6-P2
  type: picture
  lesson: L6.4
  source:
    title: 'OpenZFS: zpool-remove(8)'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#die-bedingungen-für-zpool-remove'
    en: '#the-conditions-for-zpool-remove'
  levels: [1, 2, 3]
  only: { task: remove }
  example:
    task: remove
    vdevs: [{ kind: raidz1, disks: [2, 2, 2] }, { kind: disk, disks: [2] }, { kind: cache, disks: [1] }]
    usedTb: 1
