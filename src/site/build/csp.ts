/** Content Security Policy for a static site: every inline script of every page is allowed by its hash, nothing else. */
import { createHash } from 'node:crypto';

const INLINE_SCRIPT = /<script(?![^>]*\bsrc\s*=)([^>]*)>([\s\S]*?)<\/script>/gi;
const DATA_TYPE = /\btype\s*=\s*["']?(?:application\/(?:ld\+)?json|text\/plain)/i;
const CHARSET = /<meta charset="[^"]*"\s*\/?>/i;
const POLICY = /<meta http-equiv="Content-Security-Policy"[^>]*>/;

/** The sources (`'sha256-…'`) of every inline script in a page, each once. */
export function inlineScriptHashes(html: string): readonly string[] {
  const hashes = new Set<string>();
  for (const [, attributes = '', body = ''] of html.matchAll(INLINE_SCRIPT)) {
    if (DATA_TYPE.test(attributes)) continue;
    hashes.add(`'sha256-${createHash('sha256').update(body).digest('base64')}'`);
  }
  return [...hashes];
}

/** Builds the policy for one page. Inline styles are allowed, because KaTeX and code blocks use style attributes. */
export function policyFor(html: string): string {
  return [
    "default-src 'self'",
    ["script-src 'self'", ...inlineScriptHashes(html)].join(' '),
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "object-src 'none'",
    "base-uri 'self'",
    "form-action 'self'",
  ].join('; ');
}

/**
 * Inserts the policy right after the charset, so that it governs everything below. Throws if the page has no charset
 * tag.
 */
export function withPolicy(html: string): string {
  if (!CHARSET.test(html)) throw new Error('The page has no <meta charset>: the policy would have no place.');
  const tag = `<meta http-equiv="Content-Security-Policy" content="${policyFor(html)}">`;
  return html.replace(POLICY, '').replace(CHARSET, (charset) => charset + tag);
}
