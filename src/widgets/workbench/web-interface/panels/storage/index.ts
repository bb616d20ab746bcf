/** Registers the pages and windows for storages, disks and ZFS pools. */
import type { Area } from '../../panel.ts';
import { windowOnDemand } from '../on-demand.ts';
import { disksPage, smartWindow } from './disks.ts';
import { contentPage, storageListPage, storageSummary } from './storage.ts';
import { zfsPage } from './zfs.ts';

export const STORAGE_AREA: Area = {
  pages: {
    datacenter: { storage: storageListPage },
    node: { disks: disksPage, zfs: zfsPage },
    storage: {
      summary: storageSummary,
      backups: (context) => contentPage(context, 'backups'),
      'vm-disks': (context) => contentPage(context, 'vm-disks'),
      'ct-volumes': (context) => contentPage(context, 'ct-volumes'),
      'iso-images': (context) => contentPage(context, 'iso-images'),
      'ct-templates': (context) => contentPage(context, 'ct-templates'),
    },
  },
  windows: {
    'disk.smart': smartWindow,
    'zfs.detail': windowOnDemand(async () => (await import('./pool-detail.ts')).poolWindow),
  },
};
