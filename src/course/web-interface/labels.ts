/** Label keys of the web interface. `proxmox-ve*.json` holds Proxmox VE's own labels verbatim. */
import type own from '#content/i18n/cluster-view.en.json';
import type common from '#content/i18n/proxmox-ve.en.json';
import type ceph from '#content/i18n/proxmox-ve-ceph.en.json';
import type cluster from '#content/i18n/proxmox-ve-cluster.en.json';
import type guests from '#content/i18n/proxmox-ve-guests.en.json';
import type ha from '#content/i18n/proxmox-ve-ha.en.json';
import type menus from '#content/i18n/proxmox-ve-menus.en.json';
import type storage from '#content/i18n/proxmox-ve-storage.en.json';
import type { Texts } from '#i18n/texts.ts';

export type Label = keyof (typeof own &
  typeof common &
  typeof menus &
  typeof cluster &
  typeof storage &
  typeof guests &
  typeof ha &
  typeof ceph);

export type LabelText = Texts<Label>;
