- id: M1-P1
  type: picture
  lesson: L1.3
  source: &pvecm
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  levels: [1, 2]
  example: { upper: [1], lower: [2, 3], 'off': [], cut: [], split: true, qdevice: none }

- id: M7-P4
  type: picture
  lesson: L7.3
  source: *pvecm
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  levels: [3]
  example: { upper: [2], lower: [1], 'off': [], cut: [], split: true, qdevice: both }
