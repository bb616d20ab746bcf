# The commands on the site that can lose data or reset a node, by the place where they stand: a page, a key of an
# interface text, a data file, a lab, or a folder of code. Three groups need no entry, because list.test.ts finds them
# played: the steps of a guide, the commands of a lab's own scripts, and the cases in cases.ts.
#
# An instruction in words has the name of its action, such as "pull a disk". Its place on a page ends in the English
# anchor of its section, or in "stop-if-" and the last word of a Stop's condition. A final * matches any rest of a place.

# A test in tests/unit/ plays them on a cluster with running HA guests.
tested:
  how-to/error-messages:
    by: content/dangerous-commands/procedures
    commands:
      - systemctl stop pve-ha-lrm
      - systemctl stop pve-ha-crm
      - pvecm qdevice remove
      - pvecm expected 1
      - pvecm delnode PMX2
      - rm -f /etc/pve/ha/* /etc/pve/replication.cfg
  how-to/error-messages#separate-a-node-or-dissolve-a-cluster:
    by: content/dangerous-commands/procedures
    commands: [delete data, shut down a node]
  how-to/error-messages#node-has-guests:
    by: content/dangerous-commands/guest-procedures
    commands: [qm destroy, pct destroy, pct restore, delete data]
  how-to/add-node#stop-if-used: { by: content/dangerous-commands/guest-procedures, commands: [delete data] }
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
      - pull a cable
      - delete data
  how-to/error-messages#guest-in-ha:
    by: content/dangerous-commands/guest-procedures
    commands: [qm destroy 100, --purge, delete data]
  how-to/build-cluster#verify: { by: content/dangerous-commands/guest-procedures, commands: [delete data] }
  how-to/replace-boot-disk#reinstall-the-node-on-a-new-disk: { by: content/dangerous-commands/procedures, commands: [delete data] }
  how-to/rejoin-node#stop-if-listed: { by: content/dangerous-commands/procedures, commands: [pull a cable] }
  nested-lab#*: { by: content/nested-lab, commands: [shut down a node, reboot a node, delete data] }
  nested-lab: { by: content/nested-lab, commands: [qm stop, ifreload -a] }
  content/nested-lab/fail-disk.sh: { by: content/nested-lab, commands: ['qm set {pmx1} --delete scsi2'] }
  content/nested-lab/fail-power.sh: { by: content/nested-lab, commands: ['qm stop {pmx1}'] }
  content/nested-lab/rollback.sh: { by: content/nested-lab, commands: [qm rollback $id fresh] }
  content/i18n/my-cluster-fixes#fix.cephMonitors: { by: my-cluster/risk-fixes, commands: [pveceph mon] }
  content/i18n/my-cluster-fixes#fix.oddQdevice: { by: my-cluster/risk-fixes, commands: [delete data] }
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
  src/course/models/capacity-calculator:
    by: [course/models/pasted/sweep, course/models/pasted/move]
    commands: [zpool add, zpool attach, zpool create, zpool detach, zpool remove, zpool replace]
  src/course/models/pool-setup: { by: course/models/pasted/sweep, commands: [zpool create, zpool add] }
  src/course/models/expand-pool: { by: course/models/pasted/sweep, commands: [zpool add] }
  src/widgets/explorables/zfs/expand-pool: { by: course/models/expand-pool/removal, commands: [zpool checkpoint] }
  src/widgets/explorables/zfs/capacity-calculator: { by: course/models/pasted/sweep, commands: [zpool create] }

# The page leaves the procedure to a guide that plays it, and links to that guide. Or another step of the guide plays it.
leftToGuide:
  clustering/quorum: { guide: start-without-quorum, commands: [pvecm expected 1] }
  live-demo/failure: { guide: after-failover, commands: [zfs rename] }
  how-to/after-failover#checks: { guide: after-failover, commands: [delete data] }
  how-to/after-failover#stop-if-gone: { guide: remove-dead-node, commands: [delete data] }
  how-to/change-corosync-address#checks: { guide: change-corosync-address, commands: [restart a service] }
  how-to/grow-pool#*: { guide: replace-data-disk, commands: [pull a disk] }
  how-to/network-maintenance#stop-if-cuts-storage: { guide: shut-down-cluster, commands: [shut down a node] }
  how-to/node-down#keep-the-failed-node-off: { guide: remove-dead-node, commands: [delete data] }
  how-to/remove-dead-node#checks: { guide: remove-dead-node, commands: [delete data] }
  how-to/replace-boot-disk#remove-the-old-disk: { guide: replace-boot-disk, commands: [pull a disk] }
  how-to/replace-boot-disk#swap-the-disks: { guide: replace-boot-disk, commands: [shut down a node] }
  how-to/replace-data-disk#swap-the-disks: { guide: replace-data-disk, commands: [shut down a node] }
  how-to/replace-data-disk#verify: { guide: replace-data-disk, commands: [pull a disk] }
  how-to/replace-data-disk#checks: { guide: replace-data-disk, commands: [pull a disk] }
  how-to/start-without-quorum#bring-the-nodes-back-once-they-are-repaired:
    { guide: remove-dead-node, commands: [delete data] }

# The node has failed or lost quorum already, and a guide's matrix begins with that node off.
alreadyFailed:
  how-to/node-down#stop-if-answers: [shut down a node]
  how-to/node-down#wait-for-ha: [shut down a node]
  how-to/remove-dead-node#checks: [shut down a node]
  how-to/shut-down-cluster#stop-if-quorate: [shut down a node]
  how-to/start-without-quorum#stop-if-answers: [shut something down]
  how-to/start-without-quorum#lower-the-expected-votes: [shut down a node]

# A guest or a lone node shuts down in good order, or the object is a setting, an unused disk, or the browser's data.
harmless:
  how-to/clear-ha-error#disable-the-resource: [shut something down]
  how-to/clear-ha-error#give-the-guest-a-strict-rule: [delete data]
  how-to/error-messages#host-key-changed: [delete data]
  how-to/error-messages#shutdown-timeout: [shut something down]
  how-to/move-to-new-pool#create-the-pool-again: [delete data]
  how-to/move-to-new-pool#destroy-the-old-pool: [pull a disk]
  how-to/rejoin-node#stop-if-quorate: [shut something down]
  how-to/remove-dead-node#stop-if-answers: [shut something down]
  how-to/replace-boot-disk#remove-the-old-disk: [delete data]
  how-to/update-node#see-which-guests-can-move: [shut something down]
  how-to/update-node#stop-if-alone: [shut something down, restart something]
  how-to/update-node#turn-off-maintenance-mode: [shut something down]
  content/i18n/assignment#removeWarning: [delete data]
  content/i18n/assignment-create#deleteWarning: [delete data]
  content/i18n/deck#file.unsaved: [delete data]
  content/i18n/hosting#lms.*: [restart something]
  content/i18n/progress#said.notDeleted: [delete data]
  content/i18n/scene#crashed: [restart something]

# The reader chooses data that they no longer need, or of which they have a copy.
readersChoice:
  how-to/move-to-new-pool#stop-if-other-files: [delete data]
  how-to/move-to-new-pool#stop-if-too-small: [delete data]
  content/i18n/expand-pool-extras#rebuildTooSmall: [delete data]
  content/i18n/my-cluster-fixes#fix.cephReserve: [delete data]
  content/i18n/my-cluster-fixes#fix.fullPool: [delete data]
  content/i18n/my-cluster-fixes#fix.localStorage: [delete data]
  content/i18n/my-cluster-fixes#fix.makeRoom: [delete data]

# The simulator lacks what they act on. A guide marks such a step and links to its source. The nested lab's blocks run
# against stand-in programs, which shows that they touch no guest but the lab's own.
notSimulated:
  how-to/free-full-pool: [journalctl --vacuum-size=200M]
  how-to/rejoin-node#restart-the-cluster-services: [reboot a node]
  content/i18n/my-cluster-fixes#fix.osdDown: [pull a disk]
  # The installer
  how-to/add-node#stop-if-used: [wipe a disk]
  how-to/build-cluster#install-proxmox-ve-on-both-servers: [wipe a disk]
  how-to/error-messages#node-was-in-cluster: [wipe a disk]
  how-to/rejoin-node#stop-if-listed: [wipe a disk]
  how-to/remove-dead-node#what-not-to-do: [wipe a disk]
  how-to/replace-boot-disk#reinstall-the-node-on-a-new-disk: [wipe a disk, pull a disk]
  how-to/replace-boot-disk#stop-if-has-pool: [wipe a disk]
  how-to/replace-boot-disk#stop-if-smaller: [wipe a disk]
  how-to/replace-boot-disk#verify: [wipe a disk]
  labs/drills/join: [wipe a disk]
  # The nested lab
  content/nested-lab/create-witness.sh: ["sh -c 'echo PermitRootLogin yes > /etc/ssh/sshd_config.d/root.conf'"]
  content/nested-lab/fail-link.sh: ['ip link set tap{pmx1}i1 down']

# They are offered for the simulated cluster alone, where breaking something is the point and can be undone.
simulatorOnly:
  clustering/central-management: [poweroff]
  clustering/quorum: [poweroff]
  ceph/index: [shut something down]
  clustering/central-management#the-web-interface-when-a-node-is-down: [shut down a node]
  clustering/quorum#quorum-means-more-than-half-of-the-votes: [shut down a node]
  dual-node/fencing#when-a-node-reboots-by-itself: [shut down a node]
  index#*: [shut down a node]
  sandbox: [shut down a node]
  terminal: [systemctl stop corosync]
  content/i18n/three-architectures#kind.expected-votes: [pvecm expected]
  content/i18n/exam#*: [shut down a node]
  content/i18n/expand-pool#*: [pull a disk]
  content/i18n/figure-*: [shut down a node, restart something, pull a cable, delete data]
  content/i18n/placement#lost: [restart something]
  content/i18n/power-cut#*: [shut down a node]
  content/i18n/proxmox-ve*: [restart something, delete data]
  content/i18n/quorum#*: [shut down a node, pull a cable, pvecm expected]
  content/i18n/shared-blocks#*: [delete data]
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
  labs/how-to/grow-pool: [zpool remove, delete data]
  labs/how-to/replace-data-disk: [zpool remove]
  labs/look-around: [zpool clear POOL DISK]
  labs/measure-capacity: [qm disk move, zpool destroy, zpool destroy z2]
  labs/name-storage: [zpool destroy tank, zpool export NAME, zpool import NAME tank]
  labs/read-ceph: [pveceph osd create, pveceph osd destroy]
  labs/remove-vdev: [zpool import -d /root r1, pull a disk]
  labs/send-snapshots: [zfs destroy -r ztest/demo, zfs destroy tank/demo@one, zfs destroy tank/demo@two, delete data]
  labs/shrink-logs: [zfs destroy, delete data]
  src/course/start: [zpool create]
  src/course/quiz/pictures/families: [dd, zfs destroy, zpool create, zpool offline]
  src/course/web-interface/actions: [pvesr delete]
  src/course/web-interface/actions/ceph: ['pveceph create${kind}', pveceph mon, pveceph osd, pveceph pool]
  src/course/web-interface/actions/cluster: [pvecm add]
  src/course/web-interface/actions/ha: [ha-manager groupremove]
  src/course/web-interface/actions/node: [ifreload, shutdown, systemctl poweroff, systemctl reboot]
  src/course/web-interface/actions/storage: [pvesm remove]
  src/course/models/shop-game: [echo, zpool attach, zpool create, zpool detach]
  src/course/three-architectures: [echo, pvecm expected, qm rollback, qm stop]
  src/my-cluster/simulated-copy: [sed, systemctl stop]
  src/widgets/explorables/cluster/quorum: [pvecm expected]
  src/widgets/explorables/zfs/fill-level: [zpool create]

# The text warns against them.
warnedAgainst:
  how-to/add-node: [--force]
  how-to/error-messages#pool-features: [zpool upgrade]
  how-to/move-to-new-pool#what-not-to-do: [reboot a node]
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
  ceph/failure-test#planned-work-set-noout: [shut down a node]
  exam/summary-and-exam#five-risks-five-safeguards: [restart something]
  how-to/back-up-and-restore#shut-the-guest-down: [pull a disk]
  simulation#measurements-behind-the-figures: [pull a cable]
  sources/checking-sources#compare-the-sources-version-with-yours: [delete data]
  zfs/index#what-you-will-learn: [delete data]
  zfs/snapshots#a-snapshot-keeps-the-old-blocks: [delete data]
  content/course.yaml: [shut down a node, pull a disk, delete data]
  content/diagrams/replication-run: [delete data]
  content/i18n/click-path#reason.pool-devices: [delete data]
  content/i18n/expand-pool-extras#move.create: [pull a disk]
  content/i18n/my-cluster#why.*: [pvecm expected]
  content/i18n/my-cluster-fixes#fix.haFrozen: [restart something]
  content/i18n/my-cluster-fixes#fix.note.bootPool: [delete data]
  content/quizzes/*: [shut down a node, reboot a node, pull a cable, pull a disk, delete data]
  content/diagrams/remove-vdev: [zpool remove]
  content/i18n/boot-warning#link: [pull a disk]
  content/i18n/figure-failover#expired.detail: [reboot a node]
  content/i18n/link-preview#expansion.alt: [zpool attach]
  content/i18n/picture-expansion#question.remove: [zpool remove]
  content/i18n/scene#damaged.bench-lines: [zpool create]
  content/i18n/timeline#phase.dataset-destroyed: [zfs destroy]
  content/i18n/capacity-calculator#issue.option: [zpool create]
  content/i18n/capacity-calculator#issue.other-command: [zpool create]
  content/i18n/capacity-calculator#refusedTitle: [zpool create]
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
