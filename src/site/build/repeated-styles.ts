/** Removes a page's duplicate style sheet links, which Astro emits if the server's and the client's chunk have different names. */
import type { ClientFiles } from './client-files.ts';

/** Captures the file and its hash in `<link rel="stylesheet" href="/_astro/Lab.Ab3d-f_h.css">`. */
const STYLE_SHEET = /<link rel="stylesheet" href="[^"]*\/(_astro\/[^"]+\.([\w-]{8})\.css)">/g;

/** Keeps the last link, with the client's file name, which dynamic imports request. */
export function withoutRepeatedStyles(html: string, { scripts }: ClientFiles): string {
  const isOfClient = (file = ''): boolean => scripts.values().some(({ styles }) => styles.includes(file));
  const links = [...html.matchAll(STYLE_SHEET)];
  return html.replace(STYLE_SHEET, (link: string, _file: string, hash: string, index: number) => {
    const same = links.filter((other) => other[2] === hash);
    if (same.at(-1)?.index !== index) return '';
    return same.find(([, file]) => isOfClient(file))?.[0] ?? link;
  });
}
