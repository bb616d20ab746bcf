/** Carries the report to the page in the other language. The tab holds it only until that page has opened. */
import type { Cluster } from '../../../course/inspect/inventory.ts';
import { rememberByTab, rememberedByTab } from '../../ui/browser/browser-memory.ts';
import { fragmentTo, parseFragment, readPart } from '../../ui/frame/fragment.ts';
import { decodeCluster, encodeCluster, WIDGET_ID } from './share-link.ts';

const KEY = 'quorate-my-cluster-switch';

/** Saves the cluster when the language link is clicked. Returns a function that removes the listener. */
export function carryOnLanguageSwitch(cluster: Cluster): () => void {
  const onClick = ({ target, ctrlKey, metaKey, shiftKey, altKey }: MouseEvent): void => {
    const staysInTab = !(ctrlKey || metaKey || shiftKey || altKey);
    if (staysInTab && target instanceof Element && target.closest('a[data-keep-fragment]'))
      rememberByTab(KEY, fragmentTo(WIDGET_ID, encodeCluster(cluster, true)));
  };
  addEventListener('click', onClick);
  return () => removeEventListener('click', onClick);
}

export function takeCarriedCluster(): Cluster | undefined {
  const part = readPart(parseFragment(rememberedByTab(KEY) ?? ''), WIDGET_ID);
  rememberByTab(KEY, undefined);
  const cluster = part.kind === 'fields' ? decodeCluster(part.fields) : undefined;
  return cluster === 'too-large' ? undefined : cluster;
}
