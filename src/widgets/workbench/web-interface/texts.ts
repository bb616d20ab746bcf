/** The web interface's texts: Quorate's own, and Proxmox VE's labels verbatim. */
import de from '#content/i18n/cluster-view.de.json' with { type: 'json' };
import en from '#content/i18n/cluster-view.en.json' with { type: 'json' };
import labelsDe from '#content/i18n/proxmox-ve.de.json' with { type: 'json' };
import labelsEn from '#content/i18n/proxmox-ve.en.json' with { type: 'json' };
import cephDe from '#content/i18n/proxmox-ve-ceph.de.json' with { type: 'json' };
import cephEn from '#content/i18n/proxmox-ve-ceph.en.json' with { type: 'json' };
import clusterDe from '#content/i18n/proxmox-ve-cluster.de.json' with { type: 'json' };
import clusterEn from '#content/i18n/proxmox-ve-cluster.en.json' with { type: 'json' };
import guestsDe from '#content/i18n/proxmox-ve-guests.de.json' with { type: 'json' };
import guestsEn from '#content/i18n/proxmox-ve-guests.en.json' with { type: 'json' };
import haDe from '#content/i18n/proxmox-ve-ha.de.json' with { type: 'json' };
import haEn from '#content/i18n/proxmox-ve-ha.en.json' with { type: 'json' };
import menusDe from '#content/i18n/proxmox-ve-menus.de.json' with { type: 'json' };
import menusEn from '#content/i18n/proxmox-ve-menus.en.json' with { type: 'json' };
import storageDe from '#content/i18n/proxmox-ve-storage.de.json' with { type: 'json' };
import storageEn from '#content/i18n/proxmox-ve-storage.en.json' with { type: 'json' };
import type { LabelText } from '#course/web-interface/labels.ts';
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

const area = {
  de: { ...de, ...labelsDe, ...cephDe, ...clusterDe, ...guestsDe, ...haDe, ...menusDe, ...storageDe },
  en: { ...en, ...labelsEn, ...cephEn, ...clusterEn, ...guestsEn, ...haEn, ...menusEn, ...storageEn },
};

export type ClusterViewTexts = LabelText;

export function clusterViewTexts(lang: Lang): ClusterViewTexts {
  return textsFor(lang, area);
}
