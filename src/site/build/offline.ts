import { offlinePacksInBackground } from '../offline/write-packs.ts';
import { bundleScript } from './bundle-script.ts';
import type { SiteFiles } from './site-files.ts';

const WORKER = new URL('../offline/service-worker.ts', import.meta.url);

/** Returns the service worker and the offline packs of a finished site. */
export async function offlineFiles(site: SiteFiles): Promise<SiteFiles> {
  return new Map([
    ...(await offlinePacksInBackground(site)),
    ['service-worker.js', await bundleScript(WORKER)],
  ]);
}
