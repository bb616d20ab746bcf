# The commands on the site that can lose data or reset a node, by the place where they stand: a page, a key of an
# interface text, a data file, a lab, or a folder of code. Three groups need no entry, because list.test.ts finds them
# played: the steps of a guide, the commands of a lab's own scripts, and the cases in cases.ts.

# A test in tests/unit/ plays them on a cluster with running HA guests.
tested:
  how-to/error-messages:
    by: content/dangerous-commands/procedures
    commands:
      - systemctl stop pve-ha-lrm
      - systemctl stop pve-ha-crm
      - pvecm qdevice remove
      - pvecm expected 1
      - rm -f /etc/pve/ha/* /etc/pve/replication.cfg
  how-to/error-messages#node-has-guests:
    by: content/dangerous-commands/procedures
    commands: [qm destroy, pct destroy, pct restore]
  how-to/error-messages#node-was-in-cluster:
    by: content/dangerous-commands/procedures
    commands:
      - systemctl stop pve-ha-lrm pve-ha-crm
      - systemctl stop pve-cluster corosync
      - pmxcfs -l
      - rm -rf /etc/pve/corosync.conf /etc/corosync/* /var/lib/corosync/*
      - rm -f /etc/pve/ha/* /etc/pve/replication.cfg
      - killall pmxcfs
      - rm -r /etc/pve/nodes/PMX1
  how-to/error-messages#guest-in-ha:
    by: content/dangerous-commands/procedures
    commands: [qm destroy 100, --purge]
  nested-lab: { by: content/nested-lab, commands: [qm stop, ifreload -a] }
  content/nested-lab/fail-disk.sh: { by: content/nested-lab, commands: ['qm set {pmx1} --delete scsi2'] }
  content/nested-lab/fail-power.sh: { by: content/nested-lab, commands: ['qm stop {pmx1}'] }
  content/nested-lab/rollback.sh: { by: content/nested-lab, commands: [qm rollback $id fresh] }
  content/i18n/my-cluster-fixes#fix.cephMonitors: { by: my-cluster/risk-fixes, commands: [pveceph mon] }
  src/my-cluster/risks/remedies:
    by: my-cluster/risk-fixes
    commands:
      - mv
      - pct unlock
      - pveceph mon
      - pvecm qdevice
      - pvesr enable
      - qm unlock
      - systemctl restart
      - systemctl stop
      - zpool add
      - zpool attach
      - zpool clear
      - zpool detach
      - zpool remove
      - zpool replace
  src/simulator/zfs/planner:
    by: [course/models/pasted/sweep, course/models/pasted/move]
    commands: [zpool add, zpool attach, zpool create, zpool detach, zpool remove, zpool replace]
  src/course/models/pool-design:
    by: [course/models/pasted/sweep, course/models/pasted/move]
    commands: [zpool add, zpool attach, zpool create, zpool detach, zpool remove, zpool replace]
  src/course/models/pool-planner: { by: course/models/pasted/sweep, commands: [zpool attach] }
  src/widgets/explorables/zfs/remove-check: { by: course/models/pasted/sweep, commands: [zpool checkpoint, zpool remove] }
  src/widgets/explorables/zfs/vdev-builder: { by: course/models/pasted/sweep, commands: [zpool create] }

# The page leaves the procedure to a guide that plays it, and links to that guide.
leftToGuide:
  clustering/quorum: { guide: start-without-quorum, commands: [pvecm expected 1] }
  live-demo/failure: { guide: after-failover, commands: [zfs rename] }

# The simulator lacks what they act on. A guide marks such a step and links to its source. The nested lab's blocks run
# against stand-in programs, which shows that they touch no guest but the lab's own.
notSimulated:
  how-to/free-full-pool: [journalctl --vacuum-size=200M]
  content/nested-lab/create-witness.sh: ["sh -c 'echo PermitRootLogin yes > /etc/ssh/sshd_config.d/root.conf'"]
  content/nested-lab/fail-link.sh: ['ip link set tap{pmx1}i1 down']

# They are offered for the simulated cluster alone, where breaking something is the point and can be undone.
simulatorOnly:
  clustering/central-management: [poweroff]
  clustering/quorum: [poweroff]
  terminal: [systemctl stop corosync]
  content/i18n/arena#kind.expected-votes: [pvecm expected]
  labs/build-dual-node:
    - --force
    - pct move-volume {vmid} rootfs {storage} --delete
    - pvesr enable {job}
    - qm disk move {vmid} DISK {storage} --delete
    - zpool attach {pool} DISK NEUE_DISK
    - zpool attach {pool} DISK NEW_DISK
  labs/check-claims: [zpool add -f, zpool attach, zpool attach r1 raidz1-0 /root/f3]
  labs/drills/redundancy: [zpool clear]
  labs/expand-raidz: [rm]
  labs/first-hour: [--force]
  labs/how-to/grow-pool: [zpool remove]
  labs/how-to/replace-data-disk: [zpool remove]
  labs/look-around: [zpool clear POOL DISK]
  labs/measure-capacity: [qm disk move, zpool destroy, zpool destroy z2]
  labs/name-storage: [zpool destroy tank, zpool export NAME, zpool import NAME tank]
  labs/read-ceph: [pveceph osd create, pveceph osd destroy]
  labs/remove-vdev: [zpool import -d /root r1]
  labs/send-snapshots: [zfs destroy -r ztest/demo, zfs destroy tank/demo@one, zfs destroy tank/demo@two]
  labs/shrink-logs: [zfs destroy]
  src/compat/drill: [mv]
  src/compat/labs: [pvecm add, pvecm qdevice, zpool create]
  src/course/start: [zpool create]
  src/course/web-interface/actions: [pvesr delete]
  src/course/web-interface/actions/ceph: ['pveceph create${kind}', pveceph mon, pveceph osd, pveceph pool]
  src/course/web-interface/actions/cluster: [pvecm add]
  src/course/web-interface/actions/ha: [ha-manager groupremove]
  src/course/web-interface/actions/node: [ifreload, shutdown, systemctl poweroff, systemctl reboot]
  src/course/web-interface/actions/storage: [pvesm remove]
  src/course/models/shop-game: [echo, zpool clear]
  src/course/worlds: [echo, pvecm expected, qm rollback, qm stop]
  src/my-cluster/twin: [sed, systemctl stop]
  src/widgets/explorables/cluster/quorum: [pvecm expected]
  src/widgets/explorables/zfs/fill-level: [zpool create]

# The text warns against them.
warnedAgainst:
  how-to/add-node: [--force]
  how-to/rejoin-node: [pvecm expected 1]
  how-to/repair-replication: [zfs destroy]
  how-to/replace-boot-disk: [zpool add, zpool remove]
  how-to/replace-data-disk: [zpool add]
  how-to/shut-down-cluster: [pvecm expected 1]
  how-to/update-node: [apt upgrade]
  zfs-limits/index: [zpool add]
  zfs-limits/shrinking: [zpool add]
  content/i18n/my-cluster-fixes#fix.note.bootMirror: [zpool replace]

# A question, label or explanation names them, but tells nobody to run them.
named:
  errata: [zfs rewrite, zpool add, zpool attach]
  sources/checking-sources: [zpool attach]
  content/diagrams/remove-vdev: [zpool remove]
  content/i18n/link-preview#expansion.alt: [zpool attach]
  content/i18n/link-preview#removal.alt: [zpool remove]
  content/i18n/link-preview#removal.line: [zpool remove]
  content/i18n/scene#damaged.bench-lines: [zpool create]
  content/i18n/timeline#phase.dataset-destroyed: [zfs destroy]
  content/i18n/vdev-builder#issue.option: [zpool create]
  content/i18n/vdev-builder#issue.other-command: [zpool create]
  content/i18n/vdev-builder#refusedTitle: [zpool create]
  content/quizzes/exam.yaml: [zpool attach]
  content/quizzes/live-demo.yaml:
    [pvecm add, pvecm add 192.0.2.11, pvecm add 192.0.2.12, pvecm expected 2, pvecm qdevice setup, zpool attach]
  content/quizzes/sources.yaml: [zpool add]
  content/quizzes/zfs-limits.yaml:
    - zpool add -f data sdg
    - zpool add data spare sdg
    - zpool attach
    - zpool attach data raidz2-0 sdg
    - zpool detach
    - zpool remove
    - zpool upgrade
  content/quizzes/zfs.yaml: [zpool clear]
  content/quizzes/retired/clustering.yaml: [pvecm expected 1]
  content/quizzes/retired/dual-node.yaml: [kill -9, pvecm expected 1]
  content/quizzes/retired/live-demo.yaml: [pvecm add, pvecm add 192.0.2.11, pvecm expected 1, pvecm qdevice setup, zpool create]
  content/quizzes/retired/zfs-limits.yaml:
    - zfs rewrite
    - zpool add tank nvme-D
    - zpool attach
    - zpool attach tank raidz1-0 nvme-D
    - zpool create -f tank {vdevs}
    - zpool detach
    - zpool remove
    - zpool replace tank nvme-D
  src/course/exercise/checks: [zpool import]
  src/course/quiz/templates: [dd, rm, systemctl stop, zpool add, zpool attach, zpool create, zpool remove]
  src/my-cluster/parse: [pveceph pool, shutdown]
