/** The status of a resource, shown as a coloured icon with a label. */
export type Mark =
  | 'online'
  | 'offline'
  | 'unknown'
  | 'running'
  | 'stopped'
  | 'paused'
  | 'locked'
  | 'error'
  | 'maintenance'
  | 'available'
  | 'warning';
