import type { Page } from '@playwright/test';

/** The hosts that pages may contact. The plain HTTP tests map `intranet.test` to localhost. */
const OWN_HOSTS = ['localhost', '127.0.0.1', 'intranet.test'];

/** Returns a live list of the page's uncaught errors, console errors and requests to other hosts. */
export function collectPageErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  page.on('request', (request) => {
    const { protocol, hostname } = new URL(request.url());
    const isOurs = !protocol.startsWith('http') || OWN_HOSTS.includes(hostname);
    if (!isOurs) errors.push(`request to ${request.url()}`);
  });
  return errors;
}
