/**
 * The portable site is built with placeholders for the operator's settings. The `quorate` command, the site archive
 * and the SCORM packages are all made from it without another build.
 */
import { unzipSync, zipSync } from 'fflate';
import { offlinePacks } from '../offline/write-packs.ts';
import { withPolicy } from './csp.ts';
import { BASE_PLACEHOLDER } from './placeholder.ts';
import type { HostingSettings } from './settings.ts';
import type { SiteFiles } from './site-files.ts';

/** Environment variables for the portable build. The two URLs are dummies that make the footer render its links. */
export const PORTABLE_ENV = { BASE: BASE_PLACEHOLDER, SITE: '', LEGAL_NOTICE_URL: '/', PRIVACY_URL: '/' };

const OPERATOR_LINK = /<a data-operator-link="(legalNotice|privacy)" href="[^"]*"(.*?<\/a>)/g;

const PREVIEW_START = '<meta property="og:image" content="';

export const escapeMarkup = (text: string) => text.replace(/[&<>"]/g, (char) => `&#${char.charCodeAt(0)};`);

export function withOperatorLinks(html: string, settings: HostingSettings): string {
  return html.replace(OPERATOR_LINK, (_, name: 'legalNotice' | 'privacy', rest: string) => {
    const link = settings[name];
    return link ? `<a data-operator-link="${name}" href="${escapeMarkup(link)}"${rest}` : '';
  });
}

/** Applies `change` to every page, script and style sheet, and renews each page's security policy. */
export function rewriteSite(site: SiteFiles, change: (text: string, path: string) => string): SiteFiles {
  const files = [...site].map(([path, content]) => {
    if (!/\.(html|js|css|json|svg)$/.test(path)) return [path, content] as const;
    const text = change(content.toString(), path);
    return [path, Buffer.from(path.endsWith('.html') ? withPolicy(text) : text)] as const;
  });
  return new Map(files);
}

/**
 * Applies the operator's settings to the portable site. The result equals a build with those settings, except that
 * it has no canonical links and no sitemap.
 */
export function siteFor(portable: SiteFiles, settings: HostingSettings): SiteFiles {
  const site = rewriteSite(portable, (text) =>
    withOperatorLinks(text.replaceAll(BASE_PLACEHOLDER, settings.base.slice(0, -1)), settings).replace(
      PREVIEW_START,
      (start) => start + escapeMarkup(settings.origin ?? ''),
    ),
  );
  return new Map([...site, ...offlinePacks(site)]);
}

export function zipSite(site: SiteFiles): Uint8Array {
  return zipSync(Object.fromEntries(site));
}

export function unzipSite(archive: Uint8Array): SiteFiles {
  return new Map(Object.entries(unzipSync(archive)).map(([path, content]) => [path, Buffer.from(content)]));
}
