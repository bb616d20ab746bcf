/** The address at which the audience can reach the course, which may differ from the presenter's. */

/** The course's root with a trailing slash; undefined if the text is not a web address. */
export function parsePublicAddress(text: string): string | undefined {
  const trimmed = text.trim();
  const written = trimmed.includes('://') ? trimmed : `https://${trimmed}`;
  if (/\s/.test(trimmed) || !URL.canParse(written)) return undefined;
  const { protocol, origin, pathname } = new URL(written);
  if (protocol !== 'https:' && protocol !== 'http:') return undefined;
  // People paste the address of whichever start page they have open.
  return `${origin}${pathname.replace(/(?:\/en)?(?:\/presenter)?(?:\/(?:index\.html)?)?$/, '')}/`;
}

/** Moves an address below `ownRoot` to the public root, if there is one. */
export function toPublic(address: string, ownRoot: string, publicRoot: string | undefined): string {
  if (!publicRoot || !address.startsWith(ownRoot)) return address;
  return publicRoot + address.slice(ownRoot.length).replace(/index\.html(?=$|#)/, '');
}
