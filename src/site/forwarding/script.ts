/** The script of a forwarding page. Unlike the page's `refresh`, it passes on the query and the fragment. */
import { moveTabWork } from './tab-work.ts';

const link = document.querySelector('a');
const { from = '', to = '', languageFolder = '' } = document.body.dataset;
const languageRoot = location.pathname.slice(0, location.pathname.lastIndexOf(`${from}/`));
const siteRoot = languageRoot.slice(0, languageRoot.length - languageFolder.length);

try {
  moveTabWork(sessionStorage, from, to, [siteRoot, languageRoot]);
} catch {
  // Storage is denied or full. The work stays under its old key.
}
if (link) location.replace(link.origin + link.pathname + location.search + (location.hash || link.hash));
