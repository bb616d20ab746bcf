/** Name formatting shared by "My cluster" and `quorate inspect`. The caller supplies the translated texts. */
import type { Guest } from '../inventory.ts';
import type { ClusterTexts } from './texts.ts';

const NAMES_MAX = 12;

export function nameList(text: ClusterTexts, all: readonly string[], max = NAMES_MAX): string {
  const names = all.slice(0, max).join(', ');
  return all.length > max ? text('more', { names, count: all.length - max }) : names;
}

export function guestLabel({ id, type, name }: Guest): string {
  return name === `${type}${id}` ? `${type.toUpperCase()}\u00A0${id}` : `${name}\u00A0(${id})`;
}

/** Summarises a guest's settings, such as `managed by HA, stored on vmdata, replicated to node2`. */
export function guestSummary(text: ClusterTexts, { isHa, isStopped, storages, replicas }: Guest): string {
  const targets = replicas.map(({ node }) => node);
  return [
    isStopped && text('stoppedMark'),
    isHa && text('mark.ha'),
    storages.length > 0 && text('mark.storages', { names: nameList(text, storages) }),
    targets.length > 0 && text('mark.replicas', { names: nameList(text, targets, 3) }),
  ]
    .filter(Boolean)
    .join(', ');
}
