/**
 * Replaces the base path placeholder in the built site with relative links. The site then works under a path that is
 * only known at run time, and on a server without directory indexes.
 */
import { BASE_PLACEHOLDER } from '#site/build/placeholder.ts';

const SITE_URL = new RegExp(`${BASE_PLACEHOLDER}/([\\w@~./-]*)`, 'g');
const INLINE_SCRIPT = /(<script(?![^>]*\bsrc=)[^>]*>[\s\S]*?<\/script>)/;

const rootFrom = (path: string) => '../'.repeat(path.split('/').length - 1) || './';

function withRelativeUrls(text: string, path: string): string {
  return text.replace(SITE_URL, (url, target: string) =>
    [rootFrom(path), target, url.endsWith('/') ? 'index.html' : ''].join(''),
  );
}

/**
 * Replaces the base path placeholder in a script with the global `quorateRoot`, which each page sets at run time. A
 * relative path would not work, because pages at any depth share the script. The search includes a backtick, since
 * the minifier writes strings as template literals.
 */
function withRuntimeRoot(code: string): string {
  return (
    code
      .replaceAll(`\`${BASE_PLACEHOLDER}`, () => `\`\${globalThis.quorateRoot}`)
      // Route `location.assign` through `quorateOpen`, which appends `index.html`. A page cannot intercept the native
      // call.
      .replace(/(?<![\w$.])location\.assign\(/g, 'globalThis.quorateOpen(')
  );
}

export function withRelativeLinks(text: string, path: string): string {
  if (path.endsWith('.js')) return withRuntimeRoot(text);
  if (path.endsWith('.css')) return withRelativeUrls(text, path);
  if (!path.endsWith('.html')) return text;
  return text
    .split(INLINE_SCRIPT)
    .map((part, index) => withRelativeUrls(index % 2 === 1 ? withRuntimeRoot(part) : part, path))
    .join('');
}
