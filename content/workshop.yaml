# The one-day workshop on /trainer/workshop/. See docs/using/trainers.md.
start: '09:00'
slots:
  - { minutes: 20, deck: M0, note: welcome }
  - { minutes: 15, deck: M1 }
  - { minutes: 15, lab: LAB-01 }
  - { minutes: 20, lab: LAB-02 }
  - { minutes: 10, deck: M2 }
  - { minutes: 10, lab: L2.1 }
  - { minutes: 15, other: break }
  - { minutes: 15, deck: M3 }
  - { minutes: 10, deck: M4 }
  - { minutes: 20, lab: LAB-03 }
  - { minutes: 15, deck: M5 }
  - { minutes: 15, deck: M6 }
  - { minutes: 20, lab: LAB-05 }
  - { minutes: 55, other: lunch }
  - { minutes: 15, deck: M7 }
  - { minutes: 15, lab: LAB-08 }
  - { minutes: 15, lab: LAB-09 }
  - { minutes: 20, lab: LAB-10 }
  - { minutes: 30, lab: LAB-11, note: bet }
  - { minutes: 15, other: break }
  - { minutes: 10, deck: M10 }
  - { minutes: 20, drill: third-vote-1, note: pairs }
  - { minutes: 25, drill: redundancy-1 }
  - { minutes: 20, other: quiz }
  - { minutes: 25, other: results }
  - { minutes: 15, deck: M11 }
