- id: M3-P1
  type: picture
  lesson: L3.1
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-drei-ausbaustufen-im-vergleich'
    en: '#the-three-architectures-compared'
  levels: [1]
  example:
    { shop: 1, lan: single, ups: own, qdevice: own, replica: true, links: 2, disks: 2, parts: [qdevice, switch1, node1, node2] }

- id: M7-P5
  type: picture
  lesson: L7.6
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-lan-braucht-einen-bond'
    en: '#the-lan-needs-a-bond'
  levels: [2, 3]
  example:
    { shop: 1, lan: single, ups: own, qdevice: own, replica: true, links: 2, disks: 2, parts: [cable1, cable2, node1, link1] }
