/**
 * The steps of the guides that can do harm, written down apart from the pages' own `about` and `guards`. Each of the
 * `safeguards` lists the names that its answer depends on, and the one that is `recent` must be at most an hour old.
 */
export const HARMFUL_STEPS = {
  'add-node': {
    'join-cluster': {
      safeguards: { 'check:new-node-empty': ['new'], 'check:new-node-answer': ['new'] },
      recent: 'check:new-node-empty',
    },
  },
  'after-failover': {
    'rename-old-disks': {
      safeguards: {
        returned: ['guest', 'failed'],
        'check:where-guest-now': ['guest', 'failed'],
        'check:old-disks-renamed': ['guest', 'failed'],
      },
      recent: 'check:where-guest-now',
    },
    'delete-old-disks': { safeguards: { returned: ['guest', 'failed'] }, recent: 'returned' },
  },
  'back-up-and-restore': {
    'free-guest-id': {
      safeguards: { 'check:lost-node-off': ['lost'], whereabouts: ['guest'] },
      recent: 'check:lost-node-off',
    },
    'restore-backup': {
      safeguards: { 'check:disks-in-backup': ['guest'], 'check:right-guest-nothing': ['guest'] },
      recent: 'check:disks-in-backup',
    },
  },
  'build-cluster': {
    'install-proxmox-ve': {
      safeguards: { 'check:both-servers-empty': ['first', 'second'] },
      recent: 'check:both-servers-empty',
    },
  },
  'change-corosync-address': {
    'change-card-address': {
      safeguards: { 'check:can-another-link': ['node', 'old'], 'check:ceph-use-old': ['node', 'old'] },
      recent: 'check:can-another-link',
    },
  },
  'clear-ha-error': {
    'start-resource': {
      safeguards: { origin: ['guest'], 'check:which-state-ha': ['guest'] },
      recent: 'origin',
    },
    'detach-disks-no': { safeguards: { replicas: ['guest', 'node'] } },
    'move-guest-node': { safeguards: { 'check:former-node-disks': ['guest', 'replica'] } },
  },
  'free-full-pool': {
    'delete-snapshots': {
      safeguards: {
        'check:which-snapshots-would': ['node', 'pool', 'owner'],
        'snapshot-owner': ['node', 'owner'],
        'check:guest-or-replication': ['node', 'owner'],
      },
      recent: 'check:guest-or-replication',
    },
  },
  'grow-pool': {
    'add-mirror': {
      safeguards: {
        'check:healthy-data-pool': ['node', 'pool'],
        vdevs: ['node', 'pool'],
        'check:new-disk-empty': ['node', 'new'],
        'check:second-new-disk': ['node', 'second'],
      },
      recent: 'check:second-new-disk',
    },
  },
  'move-to-new-pool': {
    'destroy-node-pool': {
      safeguards: {
        'check:node-boot-from': ['pool'],
        'check:pool-hold-only': ['pool'],
        'check:every-disk-replicated': ['node', 'pool'],
        'check:replication-work': ['node'],
      },
      recent: 'check:every-disk-replicated',
    },
    'delete-old-disks': {
      safeguards: { 'check:every-disk-attached': ['storage'] },
      recent: 'check:every-disk-attached',
    },
  },
  'node-down': {
    'cut-node-power': { safeguards: { power: ['address'], member: ['address'] }, recent: 'power' },
    'start-guest-by': { safeguards: { ha: ['guest'] } },
  },
  'rejoin-node': {
    'restart-cluster-services': {
      safeguards: { 'check:what-affected-node': ['failed'], lan: ['address'] },
      recent: 'check:what-affected-node',
    },
  },
  'remove-dead-node': {
    'remove-node': {
      safeguards: {
        'check:node-system-beyond': ['dead'],
        'check:node-silent-disconnected': ['dead', 'address'],
        'left-behind': ['dead'],
      },
      recent: 'check:node-silent-disconnected',
    },
  },
  'repair-replication': {
    'run-job': {
      safeguards: { 'last-sync': ['job', 'replica'], 'check:job-target-cluster': ['job', 'replica'] },
      recent: 'last-sync',
    },
  },
  'replace-boot-disk': {
    'swap-disks': {
      safeguards: { 'check:another-disk-hold': ['node', 'pool', 'old'], bay: ['node'] },
      recent: 'check:another-disk-hold',
    },
    'copy-partition-table': {
      safeguards: {
        'check:new-disk-empty': ['node', 'new'],
        'check:healthy-disk-usual': ['healthy'],
        'check:how-old-disk': ['pool', 'old'],
      },
      recent: 'check:new-disk-empty',
    },
  },
  'replace-data-disk': {
    'swap-disks': {
      safeguards: { 'check:another-disk-hold': ['node', 'pool', 'old', 'oldDevice'], bay: ['node'] },
      recent: 'check:another-disk-hold',
    },
    'replace-disk-pool': {
      safeguards: {
        'check:what-pool-state': ['node', 'pool'],
        'check:how-old-disk': ['pool', 'old', 'oldDevice'],
        'check:new-disk-empty': ['node', 'new'],
      },
      recent: 'check:new-disk-empty',
    },
  },
  'start-from-replica': {
    'move-configuration': {
      safeguards: {
        'ha-hold': ['guest'],
        'check:guest-place': ['guest', 'failed'],
        replicas: ['guest', 'replica'],
      },
      recent: 'ha-hold',
    },
    'start-guest': { safeguards: { 'check:failed-node-off': ['failed'] }, recent: 'check:failed-node-off' },
  },
  'start-without-quorum': {
    'lower-expected-votes': {
      safeguards: {
        'check:missing-node-answer': ['address'],
        'check:every-missing-node': ['node', 'address'],
      },
      recent: 'check:every-missing-node',
    },
  },
  'unlock-guest': {
    'remove-lock': {
      safeguards: { 'check:task-working-guest': ['guest'], lock: ['guest'] },
      recent: 'check:task-working-guest',
    },
  },
  'update-node': {
    'update-reboot': {
      safeguards: { votes: ['node'], 'check:node-replication-jobs': ['node'] },
      recent: 'votes',
    },
  },
};
