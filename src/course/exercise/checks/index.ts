/** All named checks. Each has a sentence, and one for its negation, in `content/i18n/checks.<lang>.json`. */
import { BACKUP_CHECKS } from './backups.ts';
import { CEPH_CHECKS } from './ceph.ts';
import { CLUSTER_CHECKS } from './cluster.ts';
import { DATASET_CHECKS } from './datasets.ts';
import type { CheckDefinition } from './define.ts';
import { DEMO_CHECKS } from './demo.ts';
import { EXAM_CHECKS } from './exam.ts';
import { FILE_CHECKS } from './files.ts';
import { GUEST_CHECKS } from './guests.ts';
import { HA_CHECKS } from './ha.ts';
import { HARM_CHECKS } from './harms.ts';
import { HOST_CHECKS } from './hosts.ts';
import { INTEGRITY_CHECKS } from './integrity.ts';
import { POOL_CHECKS } from './pools.ts';
import { REPLICATION_CHECKS } from './replication.ts';
import { SERVICE_CHECKS } from './service.ts';

export const CHECKS: Readonly<Record<string, CheckDefinition>> = {
  ...SERVICE_CHECKS,
  ...HARM_CHECKS,
  ...HOST_CHECKS,
  ...CLUSTER_CHECKS,
  ...GUEST_CHECKS,
  ...REPLICATION_CHECKS,
  ...HA_CHECKS,
  ...DEMO_CHECKS,
  ...EXAM_CHECKS,
  ...CEPH_CHECKS,
  ...POOL_CHECKS,
  ...INTEGRITY_CHECKS,
  ...DATASET_CHECKS,
  ...FILE_CHECKS,
  ...BACKUP_CHECKS,
};
