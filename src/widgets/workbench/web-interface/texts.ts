/** The texts of the cluster view: its own words, and the labels of Proxmox VE to the letter. */
import de from '../../../../content/i18n/cluster-view.de.json' with { type: 'json' };
import en from '../../../../content/i18n/cluster-view.en.json' with { type: 'json' };
import labelsDe from '../../../../content/i18n/proxmox-ve.de.json' with { type: 'json' };
import labelsEn from '../../../../content/i18n/proxmox-ve.en.json' with { type: 'json' };
import { type Lang, type Texts, textsFor } from '../../ui/frame/texts.ts';

const area = { de: { ...de, ...labelsDe }, en: { ...en, ...labelsEn } };

export type ClusterViewTexts = Texts<keyof typeof area.de>;

export function clusterViewTexts(lang: Lang): ClusterViewTexts {
  return textsFor(lang, area);
}
