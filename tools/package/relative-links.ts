/** Rewrites the portable site for a path that is only known at run time, on a server without directory indexes. */
import { BASE_PLACEHOLDER } from '../../src/site/build/placeholder.ts';

const ADDRESS = new RegExp(`${BASE_PLACEHOLDER}/([\\w@~./-]*)`, 'g');
const INLINE_SCRIPT = /(<script(?![^>]*\bsrc=)[^>]*>[\s\S]*?<\/script>)/;

const rootFrom = (path: string) => '../'.repeat(path.split('/').length - 1) || './';

function relativeAddresses(text: string, path: string): string {
  return text.replace(ADDRESS, (address, target: string) =>
    [rootFrom(path), target, address.endsWith('/') ? 'index.html' : ''].join(''),
  );
}

/**
 * A script is shared by pages at any depth, so it reads the root at run time. The minifier writes strings as template
 * literals.
 */
function withRuntimeRoot(code: string): string {
  return (
    code
      .replaceAll(`\`${BASE_PLACEHOLDER}`, () => `\`\${globalThis.quorateRoot}`)
      // A page cannot intercept this call, and its address needs the file name too.
      .replace(/(?<![\w$.])location\.assign\(/g, 'globalThis.quorateOpen(')
  );
}

export function withRelativeLinks(text: string, path: string): string {
  if (path.endsWith('.js')) return withRuntimeRoot(text);
  if (path.endsWith('.css')) return relativeAddresses(text, path);
  if (!path.endsWith('.html')) return text;
  return text
    .split(INLINE_SCRIPT)
    .map((part, index) => relativeAddresses(index % 2 === 1 ? withRuntimeRoot(part) : part, path))
    .join('');
}
