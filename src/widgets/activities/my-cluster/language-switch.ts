/**
 * Preserves the "My cluster" report across a language switch, or the reload after a failed download. The cluster
 * stays in session storage only until the next page has opened.
 */
import type { Cluster } from '#my-cluster/assumptions.ts';
import { readSessionStorage, writeSessionStorage } from '../../ui/browser/web-storage.ts';
import { RELOAD_EVENT } from '../../ui/frame/download-notice.ts';
import { fragmentTo, parseFragment, readPart } from '../../ui/frame/fragment.ts';
import { decodeCluster, encodeCluster, WIDGET_ID } from './share-link.ts';

const KEY = 'quorate-my-cluster-switch';

/**
 * Saves the cluster when the user switches the language or reloads after a failed download. Returns a function that
 * removes the listeners.
 */
export function saveClusterOnLanguageSwitch(cluster: Cluster): () => void {
  const saveCluster = () => writeSessionStorage(KEY, fragmentTo(WIDGET_ID, encodeCluster(cluster, true)));
  const onClick = ({ target, ctrlKey, metaKey, shiftKey, altKey }: MouseEvent): void => {
    const staysInTab = !(ctrlKey || metaKey || shiftKey || altKey);
    if (staysInTab && target instanceof Element && target.closest('a[data-keep-fragment]')) saveCluster();
  };
  addEventListener('click', onClick);
  addEventListener(RELOAD_EVENT, saveCluster);
  return () => {
    removeEventListener('click', onClick);
    removeEventListener(RELOAD_EVENT, saveCluster);
  };
}

export function takeSavedCluster(): Cluster | undefined {
  const part = readPart(parseFragment(readSessionStorage(KEY) ?? ''), WIDGET_ID);
  writeSessionStorage(KEY, undefined);
  const cluster = part.kind === 'fields' ? decodeCluster(part.fields) : undefined;
  return cluster === 'too-large' ? undefined : cluster;
}
