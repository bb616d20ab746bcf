/** The site that comes with the installed package. */
import { readFileSync } from 'node:fs';
import { siteFor, unzipSite } from '#site/build/portable.ts';
import { type HostingSettings, parseBase, parseLink, parseOrigin } from '#site/build/settings.ts';
import type { SiteFiles } from '#site/build/site-files.ts';

export const SITE_OPTIONS = {
  base: { type: 'string' },
  site: { type: 'string' },
  'legal-notice': { type: 'string' },
  privacy: { type: 'string' },
} as const;

export function settingsFrom(values: Partial<Record<keyof typeof SITE_OPTIONS, string>>): HostingSettings {
  const base = parseBase(values.base, '--base');
  return {
    base,
    origin: parseOrigin(values.site, '--site', base),
    legalNotice: parseLink(values['legal-notice'], '--legal-notice'),
    privacy: parseLink(values.privacy, '--privacy'),
  };
}

/** Unpacks the site from `site.zip`, which is stored next to the bundled command. */
export function packagedSite(settings: HostingSettings): SiteFiles {
  return siteFor(unzipSite(readFileSync(new URL('site.zip', import.meta.url))), settings);
}
