/** The texts of "My cluster", shared by the page and `quorate inspect`. */
import de from '../../../../content/i18n/my-cluster.de.json' with { type: 'json' };
import en from '../../../../content/i18n/my-cluster.en.json' with { type: 'json' };
import type { Guest } from '../../../course/inspect/inventory.ts';
import { type Lang, type Texts, textsFor } from '../../ui/frame/texts.ts';

export type ClusterTexts = Texts<keyof typeof de>;

const NAMES_MAX = 12;

export function myClusterTexts(lang: Lang): ClusterTexts {
  return textsFor(lang, { de, en });
}

export function nameList(text: ClusterTexts, all: readonly string[], max = NAMES_MAX): string {
  const names = all.slice(0, max).join(', ');
  return all.length > max ? text('more', { names, count: all.length - max }) : names;
}

export function guestLabel({ id, type, name }: Guest): string {
  return name === `${type}${id}` ? `${type.toUpperCase()}\u00A0${id}` : `${name}\u00A0(${id})`;
}

/** `HA`, `vmdata`, `→ node2` */
export function guestMarks(text: ClusterTexts, { isHa, isStopped, storages, replicas }: Guest): string[] {
  const targets =
    replicas.length > 0
      ? [
          `→\u00A0${nameList(
            text,
            replicas.map(({ node }) => node),
            3,
          )}`,
        ]
      : [];
  return [...(isStopped ? [text('stoppedMark')] : []), ...(isHa ? ['HA'] : []), ...storages, ...targets];
}
