- id: M3-P2
  type: picture
  lesson: L3.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#platz-für-einen-ausfall-lassen-n1'
    en: '#leave-room-for-a-failure-n1'
  levels: [1, 2, 3]
  example:
    nodes: [vm16 free16, vm24 vm16 free16, vm16 free16]
