- id: M2-P1
  type: picture
  lesson: L2.1
  source:
    title: '“Proxmox VE – Grundlagen des Clusterings”, slide 6'
  read:
    de: '#mtbf-und-mttr'
    en: '#mtbf-and-mttr'
  levels: [1]
  only: { form: records }
  example:
    form: records
    rows:
      - { outages: 1, minutes: 480 }
      - { outages: 3, minutes: 60 }
      - { outages: 12, minutes: 5 }

- id: M2-P2
  type: picture
  lesson: L2.2
  source:
    title: '“Proxmox VE – Grundlagen des Clusterings”, slide 6'
  read:
    de: '#welche-klasse-braucht-einen-cluster'
    en: '#which-class-needs-a-cluster'
  levels: [2]
  only: { form: promise }
  example:
    form: promise
    percent: 99.99
    rows:
      - { outages: 1, minutes: 480 }
      - { outages: 4, minutes: 5 }
      - { outages: 3, minutes: 30 }

- id: M2-P3
  type: picture
  lesson: L2.3
  source:
    title: '“Proxmox VE – Grundlagen des Clusterings”, slide 6'
  read:
    de: '#parallele-teile-eines-genügt'
    en: '#parts-in-parallel-one-is-enough'
  levels: [2, 3]
  only: { form: chain }
  example:
    form: chain
    rows:
      - { part: ups, percent: 99.99 }
      - { part: switch, percent: 99.9 }
      - { part: server, percent: 99.5, doubled: true }
