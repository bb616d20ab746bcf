/** The presenter's deck fills its window: the pieces of an ordinary page leave it alone. */

/** Is it the address of a deck? */
export function isDeck(page: URL): boolean {
  return /\/presenter\/(?:deck|modules|webinar)\/?$/.test(page.pathname);
}
