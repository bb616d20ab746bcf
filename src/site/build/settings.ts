/** The operator's settings. The build reads them from the environment, the `quorate` command from its options. */
import { parseArgs } from 'node:util';

export interface HostingSettings {
  /** With a slash at both ends. */
  readonly base: string;
  readonly legalNotice: string | undefined;
  readonly privacy: string | undefined;
}

/** `kurs`, `/kurs` and `/kurs/` all mean `/kurs/`. `name` is the setting that an error refers to. */
export function parseBase(text: string | undefined, name: string): string {
  const folders = (text ?? '').trim().split('/').filter(Boolean);
  if (folders.some((folder) => !/^[\w~.-]+$/.test(folder) || /^\.+$/.test(folder)))
    throw new RangeError(
      `${name} must be a path such as /kurs/, with only the characters A-Z a-z 0-9 . _ ~ - in its folder names. Got '${text}'.`,
    );
  return ['', ...folders, ''].join('/');
}

/** An http(s) address or a path on the same host; undefined when the setting is empty. */
export function parseLink(text: string | undefined, name: string): string | undefined {
  const link = text?.trim();
  if (!link) return undefined;
  if (/^https?:\/\//i.test(link) ? URL.canParse(link) : /^\/(?![/\\])/.test(link)) return link;
  throw new RangeError(`${name} must start with https://, http:// or /. Got '${text}'.`);
}

/** Astro's `--base` option overrides `BASE`. */
export function buildSettings(env = process.env, args = process.argv.slice(2)): HostingSettings {
  const { base } = parseArgs({ args, options: { base: { type: 'string' } }, strict: false }).values;
  return {
    base: typeof base === 'string' ? parseBase(base, '--base') : parseBase(env.BASE, 'BASE'),
    legalNotice: parseLink(env.LEGAL_NOTICE_URL, 'LEGAL_NOTICE_URL'),
    privacy: parseLink(env.PRIVACY_URL, 'PRIVACY_URL'),
  };
}
