/** Locks that an action leaves when its node is lost (`PVE::HA::Resources`, `remove_locks`). */
export const LEFTOVER_LOCKS = [
  'backup',
  'mounted',
  'migrate',
  'clone',
  'rollback',
  'snapshot',
  'snapshot-delete',
];
