- id: M7-P1
  type: picture
  lesson: L7.5
  source: &ha
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#die-vm-als-ha-ressource-eintragen'
    en: '#add-the-vm-as-an-ha-resource'
  levels: [1, 2, 3]
  example: { shop: 1, ha: true, replica: true, qdevice: 'off', links: one, bond: false, fault: power, at: 1 }

- id: M8-P1
  type: picture
  lesson: L8.3
  source: *ha
  read:
    de: '#fencing-mit-watchdog-und-lock'
    en: '#fencing-with-a-watchdog-and-a-lock'
  levels: [1, 2, 3]
  example: { shop: 1, ha: true, replica: true, qdevice: 'on', links: one, bond: false, fault: isolate, at: 1 }

- id: M7-P2
  type: picture
  lesson: L7.1
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#jeder-node-hat-seinen-eigenen-pool'
    en: '#each-node-has-its-own-pool'
  example: { shop: 1, ha: true, replica: false, qdevice: 'on', links: one, bond: false, fault: power, at: 1 }
