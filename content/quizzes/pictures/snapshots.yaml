- id: M5-P3
  type: picture
  lesson: L5.3
  source:
    title: 'OpenZFS: zfsprops(7)'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-snapshot-behält-die-alten-blöcke'
    en: '#a-snapshot-keeps-the-old-blocks'
  levels: [1, 2, 3]
  example:
    versions: ['11', '12', '11', '12']
    deleted: [shop]
