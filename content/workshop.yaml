# The one-day workshop on /trainer/workshop/. See docs/using/trainers.md.
start: '09:00'
slots:
  - minutes: 15
    title: { de: Begrüßung und Wette, en: Welcome and bet }
    slides: [workshop, 3, 7]
    note: welcome
  - minutes: 15
    title: { de: Cluster und Quorum, en: Cluster and quorum }
    slides: [5, migration, l1-4, split-brain, quorum, l1-3]
  - { minutes: 20, lab: LAB-01 }
  - { minutes: 25, lab: LAB-02 }
  - minutes: 10
    title: { de: Verfügbarkeit, en: Availability }
    slides: [recovery, 6, l2-1, l2-3]
  - { minutes: 15, lab: L2.1 }
  - { minutes: 15, other: break }
  - minutes: 10
    title: { de: Prüfsummen und Snapshots, en: Checksums and snapshots }
    slides: [8, l5-5, 9, l4-4, hardware, snapshots]
  - { minutes: 25, lab: LAB-03 }
  - minutes: 10
    title: { de: ZFS-Pools planen, en: Planning ZFS pools }
    slides: [10, l6-3, l6-2, l6-1]
  - { minutes: 25, lab: LAB-05 }
  - { minutes: 60, other: lunch }
  - minutes: 10
    title: { de: QDevice und Fencing, en: QDevice and fencing }
    slides: [11, third-vote, l7-3]
  - { minutes: 15, lab: LAB-08 }
  - minutes: 20
    title: { de: Live-Demo und Datenverlust, en: Live demo and data loss }
    slides: [12, result, fencing, l7-2, l7-5]
  - { minutes: 15, lab: LAB-09 }
  - { minutes: 20, lab: LAB-10 }
  - minutes: 5
    title: { de: Nach dem Failover, en: After a failover }
    slides: [l8-3]
  - { minutes: 30, lab: LAB-11, note: bet }
  - { minutes: 15, other: break }
  - minutes: 10
    title: { de: Cluster auswählen und überwachen, en: Choosing and monitoring a cluster }
    slides: [14, l0-1, l3-3, reserve, alerts]
  - { minutes: 20, drill: third-vote-1, note: pairs }
  - { minutes: 20, drill: redundancy-1 }
  - { minutes: 20, other: quiz }
  - { minutes: 25, other: results }
  - minutes: 10
    title: { de: Fazit und Fragen, en: Takeaways and questions }
    slides: [l11-1, 13, takeaways]
