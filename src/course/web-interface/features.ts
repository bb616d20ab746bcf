/** The controls that only newer releases of Proxmox VE have. */
import { isAtLeast, type Viewer } from './action.ts';

/** The first version of pve-manager known to have each control. */
const SINCE = {
  conntrack: '9',
  purgeResource: '9.0.13',
  haToolbar: '9.2',
  autoRebalance: '9.2',
  avoidNodes: '9.2.6',
} as const;

export function hasFeature(viewer: Pick<Viewer, 'world' | 'host'>, feature: keyof typeof SINCE): boolean {
  return isAtLeast(viewer, SINCE[feature]);
}
