/**
 * Handles the public URL at which the audience can reach the course, which may differ from the one that the presenter
 * uses.
 */
import { ROOT_LANGUAGE } from '#i18n/language.ts';
import { readStorage } from '../browser/web-storage.ts';
import { pagePath } from './page-path.ts';

/** A URL's reachability, judged from its text alone: this computer, the local network or anyone. */
export type Reach = 'computer' | 'network' | 'anyone';

/** Loopback, unspecified and link-local addresses. */
const THIS_COMPUTER_HOST =
  /(?:^|\.)localhost(?:\.localdomain)?$|^(?:0|127|169\.254)(?:\.\d+)+$|^\[(?:::1?|fe[89ab]\w:.*)\]$/;
/** Private ranges, and names that only a local resolver knows. */
const LOCAL_NETWORK_HOSTS = [
  /^(?:10|192\.168|172\.(?:1[6-9]|2\d|3[01])|100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7]))(?:\.\d+)+$/,
  /^\[f[cd]\w\w:/,
  /^[^.[]+$/,
  /(?:^|\.)(?:local|localdomain|lan|home|corp|internal|intranet|test|home\.arpa|fritz\.box)$/,
];
const HOST = /^(?:\[.+\]|\w[\w-]*(?:\.\w[\w-]*)*)$/;

/** Returns the host without a trailing dot, and converts an IPv4-mapped IPv6 address to IPv4. */
function hostOf({ hostname }: URL): string {
  const [, high, low = ''] = /^\[::ffff:(\w+):(\w+)\]$/.exec(hostname) ?? [];
  if (high === undefined) return hostname.replace(/\.$/, '');
  return new URL(`http://0x${high}${low.padStart(4, '0')}`).hostname;
}

export function reachOf(address: string): Reach {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (!url || !/^https?:$/.test(url.protocol)) return 'computer';
  const host = hostOf(url);
  if (THIS_COMPUTER_HOST.test(host)) return 'computer';
  return LOCAL_NETWORK_HOSTS.some((pattern) => pattern.test(host)) ? 'network' : 'anyone';
}

/**
 * Adds a missing scheme to a typed URL: https for a public host, and http for a local one, which rarely has a
 * certificate.
 */
function withScheme(typed: string): string {
  const [, scheme, rest] = /^(https?):?\/+(.*)$/i.exec(typed) ?? [];
  if (scheme) return `${scheme}://${rest}`;
  if (/^\w+:\//.test(typed)) return typed;
  return `${reachOf(`https://${typed}`) === 'anyone' ? 'https' : 'http'}://${typed}`;
}

/** The course's top-level pages, without and with pages below them. A test compares them with the content. */
const PAGES = `about cheat-sheet course course/quiz demo errata exercise first-hour flash-cards from-vmware glossary
  my-cluster nested-lab offline placement practice progress quiz references sandbox simulation terminal tour`;
const SECTIONS = `assignment availability ceph clustering drills dual-node embed exam getting-started how-to labs
  live-demo presenter raid sources stages tools trainer zfs zfs-limits`;
const anyOf = (names: string): string => names.split(/\s+/).join('|');
/** In `/tools/quorate/`, the second folder is the course, and not one of its tools. */
const SUBPAGE = '(?!en/|[^/]*(?:quorate|kurs|course|training))[^/]+/';
/** A leading `/course/` is more often the folder of the whole course than its page of that name. */
const PAGE_PATH = new RegExp(
  `(?!^/course/)/(?:en/)?(?:(?:${anyOf(PAGES)})/|(?:${anyOf(SECTIONS)})/(?:${SUBPAGE})?)?$`,
);

/** Removes the page from a path, because people paste the URL of whichever page they have open. */
function rootOf(path: string): string {
  const folder = path.replace(/\/*(?:\/(?:index|404)\.html)?$/, '/');
  const ownBase = import.meta.env?.BASE_URL ?? '/';
  return ownBase !== '/' && folder === ownBase ? folder : folder.replace(PAGE_PATH, '/');
}

/** Parses a typed URL into the course's root URL with a trailing slash; undefined if it is not a valid web URL. */
export function parsePublicAddress(text: string): string | undefined {
  const typed = text.trim().replace(/\s*([/:])\s*/g, '$1');
  const written = withScheme(typed);
  if (/\s/.test(typed) || !URL.canParse(written)) return undefined;
  const url = new URL(written);
  if (!/^https?:$/.test(url.protocol) || url.username || !HOST.test(hostOf(url))) return undefined;
  return `${url.origin}${rootOf(url.pathname)}`;
}

/** Replaces the prefix `ownRoot` of a URL with `publicRoot`, if that is set. */
export function toPublic(address: string, ownRoot: string, publicRoot: string | undefined): string {
  if (!publicRoot || !address.startsWith(ownRoot)) return address;
  return publicRoot + address.slice(ownRoot.length).replace(/index\.html(?=$|#)/, '');
}

/** Returns the course's root URL as opened in this window. */
export function ownRoot(): string {
  return new URL('.', new URL(pagePath(ROOT_LANGUAGE, ''), location.href)).href;
}

/** Returns a shareable URL for a page of this site, below the public address if one is set. */
export function publicAddress(address: string): string {
  const publicRoot = parsePublicAddress(readStorage('quorate.presenter.address') ?? '');
  return toPublic(new URL(address, location.href).href, ownRoot(), publicRoot);
}
