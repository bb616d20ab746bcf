/** The levels and topics by which the exam draws questions. */

export const levels = ['remember', 'understand', 'apply', 'analyse'] as const;
export type Level = (typeof levels)[number];

/** The topics that an exam must include. */
export const topics = [
  'quorum-partition',
  'migration-duration',
  'downtime-budget',
  'series-parallel',
  'rto-rpo',
  'xor-rebuild',
  'scrub-output',
  'padding',
  'expansion-path',
  'vdev-removal',
  'failover-order',
  'rpo-failed-runs',
  'changed-since-2022',
] as const;
export type Topic = (typeof topics)[number];
