/** The three architectures that the course compares. */
export const architectures = ['single-node', 'dual-node', 'ceph'] as const;
export type Architecture = (typeof architectures)[number];
