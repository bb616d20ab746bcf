/** Prepares a print view for readers on other computers. */

export interface Addresses {
  /** The URL at which the site is open, with a trailing slash. */
  readonly site: string;
  /** The course's URL for the readers. Without it, the QR code and the links into the course are left out. */
  readonly address?: string | undefined;
}

/** Playwright also runs this function in a page, so it must use nothing from outside. */
export function replaceLocalLinks({ site, address }: Addresses, page = document): void {
  for (const link of page.querySelectorAll<HTMLAnchorElement>('.slide a[href]')) {
    if (!link.href.startsWith(site)) continue;
    if (address) link.href = address + link.href.slice(site.length);
    else link.removeAttribute('href');
  }
  const code = '.course-code, .course-words > :not(:has([data-presenter], b, a))';
  if (!address) for (const part of page.querySelectorAll(code)) part.remove();
}
