- id: M1-P2
  type: picture
  lesson: L1.2
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#was-die-live-migration-braucht'
    en: '#what-live-migration-needs'
  levels: [1]
  example:
    nodes: [ct16 free24, usb16 free24, vm24 vm8 free16]

- id: M7-P6
  type: picture
  lesson: L7.5
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#wartungsmodus-für-geplante-arbeiten'
    en: '#use-maintenance-mode-for-planned-work'
  levels: [2, 3]
  example:
    nodes: [vm16 vm8 free24, ct16 free32]
    qdevice: 'off'
