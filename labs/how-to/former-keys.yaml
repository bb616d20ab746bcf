# Up to 1.0.1, a guide's checks and ticks were stored by position, and a few by their English title. This file gives
# the id that each of them has now. If a check or step is gone, or must be done again, replace its id with `~`.
add-corosync-link:
  check:
    0: all-nodes-votes
    1: how-many-links
    2: nodes-reach-each
    4: verify-votes
    5: verify-links
    6: verify-lan
    7: verify-ha
    8: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    9: ~
  step:
    0: disarm-ha
    1: stop-ha-services
    2: check-ha-off
    3: edit-copy-corosync
    4: compare-copy-original
    5: activate-copy
    6: check-both-links
    7: arm-ha-again
    8: start-ha-services
add-node:
  check:
    0: all-nodes-cluster
    3: new-node-empty
    4: new-node-answer
    5: answer-link-1
    7: verify-votes
    8: verify-links
    9: verify-lan
    10: verify-ha
    11: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    12: ~
  step:
    0: remove-qdevice
    1: join-cluster
    2: refresh-ssh-keys
    3: create-missing-pools
    4: allow-storage-new
    5: replicate-guests
    6: extend-ha-rules
after-failover:
  check:
    1: where-guest-now
    2: ~
    4: verify-votes
    5: verify-links
    6: verify-lan
    7: verify-ha
    8: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    9: ~
  step:
    0: disable-replication-jobs
    1: make-ha-ignore
    2: switch-failed-node
    3: rename-old-disks
    4: resume-replication
    5: check-replication
    6: migrate-guest-back
    7: hand-guest-back
    8: clone-old-disk
    9: mount-windows-partition
    10: mount-linux-partition
    11: copy-missing-files
    12: delete-old-disks
back-up-and-restore:
  check:
    2: node-down-yours
    3: right-guest-nothing
  step:
    0: check-storages
    1: back-up-guest
    2: find-backup-list
    3: check-replication
    4: look-up-guest
    5: shut-guest-down
    6: free-guest-id
    7: restore-backup
    8: start-guest
build-cluster:
  check:
    1: both-servers-empty
    2: verify-votes
    3: verify-links
    4: verify-lan
    5: verify-ha
    6: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    7: ~
  step:
    0: install-proxmox-ve
    1: install-debian-third
    2: give-direct-cables
    3: join-lan-ports
    4: ping-through-each
    5: choose-repositories-update
    6: check-clocks
    7: create-cluster
    8: join-second-node
    9: prepare-qdevice-host
    10: add-qdevice
    11: create-pools
    12: add-storage
    13: send-replication-through
    14: create-test-vm
    15: replicate-vm
    16: migrate-vm-back
    17: turn-ha
    18: schedule-backup
    19: pull-each-direct
    20: arm-ha-again
    21: test-failover
    22: test-fencing
    23: monitor-replication
change-corosync-address:
  check:
    0: all-nodes-votes
    1: can-another-link
    2: ceph-use-old
    4: verify-votes
    5: verify-links
    6: verify-lan
    7: verify-ha
    8: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    9: ~
  step:
    0: disarm-ha
    1: stop-ha-services
    2: check-ha-off
    3: look-address-etc
    4: change-card-address
    5: ping-new-address
    6: edit-copy-corosync
    7: compare-copy-original
    8: activate-copy
    9: restart-corosync
    10: check-links
    11: arm-ha-again
    12: start-ha-services
clear-ha-error:
  check:
    0: which-state-ha
  step:
    0: disable-resource
    1: empty-cd-drive
    2: fix-cause
    3: protect-data-failed
    4: detach-disks-no
    5: move-guest-node
    6: give-guest-restricted
    7: give-guest-strict
    8: start-resource
free-full-pool:
  check:
    2: which-snapshots-would
    3: guest-or-replication
  step:
    0: find-large-files
    1: find-large-files-pool
    2: delete-iso-images
    3: release-reservation
    4: check-space-again
    5: restart-pve-cluster
    6: delete-snapshots
    7: resume-guests
grow-pool:
  check:
    0: healthy-data-pool
    3: can-release-widen
    4: new-disk-empty
    5: second-new-disk
  step:
    0: dry-run
    1: add-mirror
    2: widen-raidz
    3: turn-single-disk
    4: let-pool-grow
    5: scrub-pool
    6: replace-each-disk
    7: repeat-replication-targets
move-to-new-pool:
  check:
    0: node-boot-from
    'Does the pool hold only guest disks?': pool-hold-only
    'Is the pool unencrypted?': pool-unencrypted
    2: will-data-fit
    3: every-disk-attached
    4: replication-work
    6: how-many-nodes
    7: every-disk-replicated
    8: can-either-node
    9: verify-votes
    10: verify-links
    11: verify-lan
    12: verify-ha
    13: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    1: ~
    14: ~
  step:
    0: back-up-guests
    1: create-new-pool
    2: add-new-storage
    3: make-ha-ignore
    4: shut-guest-down
    5: move-disks
    6: start-guest-again
    7: replicate-new-disks
    8: hand-guest-back
    9: delete-old-disks
    'Check that the old pool is empty': check-old-pool
    11: remove-old-storage
    12: destroy-old-pool
    13: make-ha-ignore-all
    14: migrate-guests-other
    'Check that no guest is left': check-no-guest
    16: destroy-node-pool
    17: create-pool-again
    18: replicate-guests-new
    19: hand-guests-back
    20: repeat-second-node
    10: ~
    15: ~
network-maintenance:
  check:
    2: verify-votes
    3: verify-links
    4: verify-lan
    5: verify-ha
    6: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    7: ~
  step:
    0: take-one-vm
    1: hand-guest-back
    2: note-corosync-links
    3: disarm-ha
    4: stop-ha-services
    5: check-ha-off
    6: work
    7: check-links-votes
    8: arm-ha-again
    9: start-ha-services
node-down:
  check:
    0: anything-node-answer
  step:
    0: repair-lan
    1: bring-node-back
    2: try-switch-node
    3: cut-node-power
    4: override-quorum
    5: wait-ha
    6: start-stopped-guest
    7: clear-error
    8: start-guest-by
    9: keep-failed-node
rejoin-node:
  check:
    2: cluster-configuration-name
    3: what-affected-node
    4: verify-votes
    5: verify-links
    6: verify-lan
    7: verify-ha
    8: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    9: ~
  step:
    0: protect-guests-failed
    1: repair-lan
    2: ~
    3: compare-corosync-conf
    4: check-corosync-addresses
    5: ping-each-corosync
    6: restart-cluster-services
    7: start-ha-services
    8: restart-status-daemon
    9: put-guests-back
remove-dead-node:
  check:
    0: node-system-beyond
    1: node-silent-disconnected
    5: verify-votes
    6: verify-links
    7: verify-lan
    8: verify-ha
    9: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    10: ~
  step:
    0: take-lost-guests
    1: delete-replication-jobs
    2: take-node-out
    3: stop-ha-services
    4: remove-node
    5: check-quorum
    6: remove-qdevice
    'Stop the service on the QDevice host': stop-service-qdevice
    7: delete-node-files
    8: start-ha-again
repair-replication:
  check:
    1: job-target-cluster
    3: verify-votes
    4: verify-links
    5: verify-lan
    6: verify-ha
    7: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    8: ~
  step:
    0: rename-replica-target
    1: make-room
    2: correct-storage-or
    3: repair-connection
    4: see-whether-job
    5: limit-job-bandwidth
    6: run-job
    'Reset the replica’s refquota': reset-replica-refquota
replace-boot-disk:
  check:
    0: how-old-disk
    1: ~
    2: healthy-disk-usual
    3: new-disk-at
    5: another-disk-hold
    6: new-disk-empty
  step:
    0: take-old-disk
    1: swap-disks
    2: copy-partition-table
    3: replace-zfs-partition
    4: install-boot-loader
    5: remove-old-disk
replace-data-disk:
  check:
    0: what-pool-state
    1: how-old-disk
    4: another-disk-hold
    5: new-disk-empty
  step:
    0: bring-disk-back
    1: take-old-disk
    2: swap-disks
    3: replace-disk-pool
    4: wait-resilver
replace-qdevice:
  check:
    1: all-nodes-online
    2: verify-votes
    3: verify-links
    4: verify-lan
    5: verify-ha
    6: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    7: ~
  step:
    0: start-client-nodes
    1: make-qdevice-host
    2: install-service-qdevice
    3: allow-root-log
    4: install-client-every
    5: remove-old-qdevice
    6: set-up-new
    7: restart-service-qdevice
    8: wait-vote
set-up-alerts:
  check:
    0: mail-server-outside
    1: cluster-quorum
  step:
    0: add-mail-server
    1: send-test-message
    2: tick-target-default
    3: check-service-reports
    4: monitor-qdevice-vote
shut-down-cluster:
  check:
    0: cluster-quorum
    2: ceph-healthy
    3: verify-votes
    4: verify-links
    5: verify-lan
    6: verify-ha
    7: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    8: ~
  step:
    0: note-running-guests
    1: shut-down-guests
    2: set-ceph-flag
    3: stop-local-resource
    4: stop-cluster-resource
    5: shut-down-nodes
    6: switch-everything
    7: clear-ceph-flag
    8: start-guests
start-from-replica:
  check:
    0: failed-node-off
  step:
    0: disable-guest-replication
    1: make-ha-ignore
    2: move-configuration
    3: detach-disks-no
    4: start-guest
    5: resume-replication-other
start-without-quorum:
  check:
    0: running-node-quorum
    1: missing-node-answer
    2: every-missing-node
    4: verify-votes
    5: verify-links
    6: verify-lan
    7: verify-ha
    8: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    9: ~
  step:
    0: remove-qdevice-vote
    1: lower-expected-votes
    2: start-guests
    3: bring-nodes-back
    4: restore-qdevice-vote
    5: clear-any-error
unlock-guest:
  check:
    0: task-working-guest
  step:
    0: read-why-task
    1: look-vm-other
    2: remove-lock
    3: repeat-restore-or
    4: delete-broken-snapshot
    5: start-guest
update-node:
  check:
    0: ~
    1: node-replication-jobs
    6: ~
    7: ha-rules-fit
    8: verify-votes
    9: verify-links
    10: verify-lan
    11: verify-ha
    12: verify-jobs
    'Can every HA guest start where HA would send it?': verify-places
    13: ~
  step:
    0: see-which-guests
    1: give-each-replicated
    2: give-each-replicated-ha
    3: turn-maintenance-mode
    4: migrate-remaining-guests
    5: count-votes-once
    6: stop-ha-other
    7: set-ceph-flag
    8: update-reboot
    9: wait-node
    10: start-ha-other
    11: clear-ceph-flag
    12: turn-off-maintenance
    13: migrate-other-guests
