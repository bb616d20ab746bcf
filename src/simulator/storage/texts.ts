/** Returns Proxmox VE's error message for a refused storage operation. */
import type { StorageRefusal } from './types.ts';

export function storageRefusalText(refusal: StorageRefusal): string {
  switch (refusal.rule) {
    case 'storage.unknown':
      return `storage '${refusal.storage}' does not exist`;
    case 'storage.not-on-node':
      return `storage '${refusal.storage}' is not available on node '${refusal.node}'`;
    case 'storage.disabled':
      return `storage '${refusal.storage}' is disabled`;
    case 'storage.no-such-content':
      return refusal.content === 'rootdir'
        ? `storage '${refusal.storage}' does not support container directories`
        : `storage '${refusal.storage}' does not support vm images`;
    case 'storage.inactive':
      return refusal.problem;
    case 'storage.type-not-simulated':
      return `${refusal.what} on storage '${refusal.storage}' (type ${refusal.type}): not simulated yet`;
    case 'volume.bad-id':
      return `unable to parse volume ID '${refusal.volume}'`;
    case 'volume.missing':
      return `volume '${refusal.volume}' does not exist`;
    case 'volume.no-device': {
      const name = refusal.volume.slice(refusal.volume.indexOf(':') + 1);
      return `timeout: no zvol device link for '${name}' found after ${refusal.timeoutS} sec.`;
    }
    case 'volume.exists':
      return `volume '${refusal.dataset}' already exists`;
    case 'volume.not-removed':
      return `unlink '${refusal.path}' failed - ${refusal.errno === 'EROFS' ? 'Read-only file system' : 'Input/output error'}`;
    case 'volume.no-snapshots':
      return 'snapshot feature is not available';
    case 'volume.base-in-use':
      return `base volume '${refusal.volume.replace(/^[^:]*:/, '')}' is still in use by linked clones`;
    case 'volume.too-small':
      return 'No space left on device';
    case 'volume.no-such-snapshot':
      return `can't rollback, snapshot '${refusal.snapshot}' does not exist on '${refusal.volume}'`;
    case 'volume.not-latest-snapshot':
      return `can't rollback, '${refusal.snapshot}' is not most recent snapshot on '${refusal.volume}'`;
    case 'storage.rbd-error':
      return refusal.message;
    case 'storage.zfs-error':
      return `zfs error: ${refusal.message}`;
  }
}
