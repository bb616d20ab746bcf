/** How something is, in one sign: each has a colour and a word beside it. */
export type Mark =
  | 'online'
  | 'offline'
  | 'unknown'
  | 'running'
  | 'stopped'
  | 'locked'
  | 'error'
  | 'maintenance'
  | 'available'
  | 'warning';
