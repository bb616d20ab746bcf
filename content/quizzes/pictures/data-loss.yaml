# In a run, `start` and `end` count the orders that have arrived by then.
- id: M7-P7
  type: picture
  lesson: L7.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#was-ein-absturz-kostet'
    en: '#what-a-crash-loses'
  levels: [1, 2, 3]
  example:
    orders: 6
    runs:
      - { start: 1, end: 1, state: finished }
      - { start: 3, end: 3, state: finished }
      - { start: 5, end: 5, state: failed }
