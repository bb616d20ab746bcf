/** Locks that HA removes when it recovers a guest from a fenced node (`PVE::HA::Manager`). */
export const LEFTOVER_LOCKS = [
  'backup',
  'mounted',
  'migrate',
  'clone',
  'rollback',
  'snapshot',
  'snapshot-delete',
  'suspending',
  'suspended',
];
