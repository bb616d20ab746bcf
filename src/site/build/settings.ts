/** The operator's settings. The build reads them from the environment, the `quorate` command from its options. */
import { parseArgs } from 'node:util';

export interface HostingSettings {
  /** The site's base path, with a slash at both ends. */
  readonly base: string;
  /** The public origin, such as `https://example.org`, without a slash at the end. */
  readonly origin: string | undefined;
  readonly legalNotice: string | undefined;
  readonly privacy: string | undefined;
}

/**
 * Normalises a base path: `kurs`, `/kurs` and `/kurs/` all become `/kurs/`. `name` identifies the setting in error
 * messages.
 */
export function parseBase(text: string | undefined, name: string): string {
  const folders = (text ?? '').trim().split('/').filter(Boolean);
  if (folders.some((folder) => !/^[\w~.-]+$/.test(folder) || /^\.+$/.test(folder)))
    throw new RangeError(
      `${name} must be a path such as /kurs/, with only the characters A-Z a-z 0-9 . _ ~ - in its folder names. Got '${text}'.`,
    );
  return ['', ...folders, ''].join('/');
}

/**
 * Validates a link setting, which must be an HTTP(S) URL or a path on the same host. Returns undefined if it is
 * empty.
 */
export function parseLink(text: string | undefined, name: string): string | undefined {
  const link = text?.trim();
  if (!link) return undefined;
  if (/^https?:\/\//i.test(link) ? URL.canParse(link) : /^\/(?![/\\])/.test(link)) return link;
  throw new RangeError(`${name} must start with https://, http:// or /. Got '${text}'.`);
}

/** Returns the origin of the site's public address, or undefined if it is empty. The address may end in `base`. */
export function parseOrigin(text: string | undefined, name: string, base: string): string | undefined {
  const address = text?.trim();
  if (!address) return undefined;
  if (!/^https?:\/\//i.test(address) || !URL.canParse(address))
    throw new RangeError(`${name} must be an address such as https://example.org. Got '${text}'.`);
  const { origin, pathname } = new URL(address);
  if (['/', base].includes(pathname.replace(/\/*$/, '/'))) return origin;
  throw new RangeError(
    `${name} ends in ${pathname}, but the base path is ${base}. Set --base ${pathname} too.`,
  );
}

/** Reads the settings from the build's environment. Astro's `--base` option overrides `BASE`. */
export function buildSettings(env = process.env, args = process.argv.slice(2)): HostingSettings {
  const option = parseArgs({ args, options: { base: { type: 'string' } }, strict: false }).values.base;
  const base = typeof option === 'string' ? parseBase(option, '--base') : parseBase(env.BASE, 'BASE');
  return {
    base,
    origin: parseOrigin(env.SITE, 'SITE', base),
    legalNotice: parseLink(env.LEGAL_NOTICE_URL, 'LEGAL_NOTICE_URL'),
    privacy: parseLink(env.PRIVACY_URL, 'PRIVACY_URL'),
  };
}
