# The lines are the simulator's, and a test replays them. A twin's empty line is the same as in the case.
- id: M1-P3
  type: picture
  lesson: L1.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#quorum-heißt-mehr-als-die-hälfte-der-stimmen'
    en: '#quorum-means-more-than-half-of-the-votes'
  levels: [1, 2]
  only: { command: pvecm }
  example:
    command: pvecm
    ask: verdict
    lines:
      - 'Quorum provider:  corosync_votequorum'
      - 'Expected votes:   3'
      - 'Total votes:      1'
      - 'Quorum:           2 Activity blocked'
      - 'Flags:'
    twin:
      ask: verdict
      lines:
        - ''
        - ''
        - 'Total votes:      2'
        - 'Quorum:           2'
        - 'Flags:            Quorate'

- id: M7-P10
  type: picture
  lesson: L7.3
  source:
    title: 'Proxmox VE Administration Guide: Cluster Manager'
    url: https://pve.proxmox.com/pve-docs/chapter-pvecm.html
  read:
    de: '#das-qdevice-liefert-die-dritte-stimme'
    en: '#the-qdevice-casts-the-third-vote'
  levels: [3]
  only: { command: pvecm }
  example:
    command: pvecm
    ask: verdict
    lines:
      - 'Quorum provider:  corosync_votequorum'
      - 'Expected votes:   3'
      - 'Total votes:      1'
      - 'Quorum:           2 Activity blocked'
      - 'Flags:            Qdevice'
    twin:
      ask: verdict
      lines:
        - ''
        - ''
        - 'Total votes:      2'
        - 'Quorum:           2'
        - 'Flags:            Quorate Qdevice'

- id: M7-P8
  type: picture
  lesson: L7.4
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#einen-failover-im-log-lesen'
    en: '#reading-a-failover-in-the-log'
  levels: [2, 3]
  only: { command: ha-manager }
  example:
    command: ha-manager
    ask: fence
    lines:
      - 'service vm:100 (PMX2, started)'
      - 'service vm:2000 (PMX3, started)'
      - 'service vm:3000 (PMX4, stopped)'
      - 'service vm:40000 (PMX5, fence)'
    twin:
      ask: fence
      lines:
        - ''
        - 'service vm:2000 (PMX3, fence)'
        - ''
        - 'service vm:40000 (PMX5, started)'

- id: M7-P9
  type: picture
  lesson: L7.2
  source:
    title: 'Proxmox VE: Storage Replication'
    url: https://pve.proxmox.com/wiki/Storage_Replication
  read:
    de: '#fehlgeschlagene-läufe-lassen-das-replikat-altern'
    en: '#failed-runs-make-the-replica-older'
  levels: [1, 2, 3]
  only: { command: pvesr }
  example:
    command: pvesr
    ask: oldest
    lines:
      - 'JobID              LastSync  FailCount'
      - '100-0   2026-03-02_09:15:00          1'
      - '2000-0  2026-03-02_09:20:00          0'
      - '3000-0  2026-03-02_09:01:08          0'
      - '40000-0 2026-03-02_09:20:02          0'
    twin:
      ask: oldest
      lines:
        - ''
        - ''
        - '2000-0  2026-03-02_09:01:04          0'
        - '3000-0  2026-03-02_09:20:00          0'
        - ''

- id: M5-P4
  type: picture
  lesson: L5.1
  source:
    title: 'OpenZFS: man pages'
    url: https://openzfs.github.io/openzfs-docs/man/index.html
  read:
    de: '#ein-scrub-prüft-was-niemand-liest'
    en: '#a-scrub-checks-what-nobody-reads'
  levels: [1, 2, 3]
  only: { command: zpool }
  example:
    command: zpool
    ask: silent
    lines:
      - 'NAME        STATE     READ WRITE CKSUM'
      - '  mirror-0  ONLINE       0     0     0'
      - '    sda     ONLINE       0     0     0'
      - '    sdb     ONLINE       5     0     0'
      - '  mirror-1  ONLINE       0     0     0'
      - '    sdc     ONLINE       0     0   169'
      - '    sdd     ONLINE       0     0     0'
    twin:
      ask: silent
      lines:
        - ''
        - ''
        - ''
        - '    sdb     ONLINE       0     0   169'
        - ''
        - '    sdc     ONLINE       6     0     0'
        - ''
