/**
 * Leaves each page the style sheets that it can show. All content pages are one route to Astro, which therefore gives
 * each of them the styles of every page script and of the landing page. The sheets that stay keep their order.
 */
import { createHash } from 'node:crypto';
import { parse } from 'node-html-parser';
import { TERMINAL_STYLES } from '../client/terminal-styles.ts';
import { cached, reachable } from './graph.ts';
import { mapPages, type SiteFiles } from './site-files.ts';
import { joinedSheets, type StyleGraph, sheetText } from './style-graph.ts';
import { canApply, namesIn, parseRules } from './style-rules.ts';

const STYLES = /<link rel="stylesheet" href="[^"]*\/(_astro\/[^"]+)"\/?>|<style>(.*?)<\/style>/gs;
const SCRIPT = /(?:component-url|<script type="module" src)="[^"]*\/(_astro\/[^"]+)/g;
/** The module of the terminal that a command's Run button opens. */
const DOCK = '/widgets/activities/transcript/mount.tsx';

type Need = 'now' | 'with-terminal' | 'never';

/** The HTML without its terminals that start later, and without only those in closed sections. */
function withoutTerminals(html: string): { readonly started: string; readonly unfolded: string } {
  const islands = html.includes(' data-terminal=')
    ? parse(html).querySelectorAll('astro-island[client=reached]:has([data-terminal])')
    : [];
  const without = (list: typeof islands): string =>
    list.reduce((rest, { range }) => rest.replace(html.slice(...range), ''), html);
  return {
    started: without(islands),
    unfolded: without(islands.filter((island) => island.closest('details:not([open])'))),
  };
}

const rulesOf = cached(parseRules);

/** Decides when the page needs each of `sheets`, which are in the page's order. */
function needsOf(html: string, sheets: readonly string[], graph: StyleGraph): ReadonlyMap<string, Need> {
  const { started, unfolded } = withoutTerminals(html);
  const roots = (part: string): string[] =>
    [...part.matchAll(SCRIPT)].flatMap(([, file = '']) => graph.modules.get(file) ?? []);
  const early = reachable(roots(started), (id) => (id.endsWith(DOCK) ? [] : graph.imports.get(id)));
  const all = reachable(roots(html), (id) => graph.imports.get(id));
  const names = namesIn(unfolded);
  // Several sheets import the same small ones. Only the last copy of a rule has an effect.
  const laterRules = new Set<string>();
  const needOf = (css: string): Need => {
    const [sources, rules] = [graph.sources.get(css) ?? [], rulesOf(css)];
    // A sheet that no script imports may still style elements that a script adds.
    const cannotTell = rules.length === 0 || sources.some((id) => !graph.imports.has(id));
    const isShown = rules.some((rule) => !laterRules.has(rule.text) && canApply(rule, names));
    if (cannotTell || isShown || sources.some((id) => early.has(id))) {
      for (const { text } of rules) laterRules.add(text);
      return 'now';
    }
    return sources.some((id) => all.has(id)) ? 'with-terminal' : 'never';
  };
  return new Map([...new Set(sheets.toReversed())].map((css) => [css, needOf(css)]));
}

/** Joins neighbours with the same need, and drops the sheets that are never needed. */
function runsOf(sheets: readonly string[], needs: ReadonlyMap<string, Need>) {
  const runs: { readonly need: Need; css: string }[] = [];
  for (const css of sheets) {
    const [need = 'now', last] = [needs.get(css), runs.at(-1)];
    if (last?.need === need) last.css += css;
    else if (need !== 'never') runs.push({ need, css });
  }
  return runs;
}

export function withNeededStyles(site: SiteFiles, base: string, graph: StyleGraph): SiteFiles {
  const added = new Map<string, Buffer>();
  const addFile = (css: string): string => {
    const file = `_astro/terminal.${createHash('sha256').update(css).digest('hex').slice(0, 8)}.css`;
    added.set(file, Buffer.from(css));
    return file;
  };
  const linkedSheets = cached((file) => [sheetText(site.get(file)?.toString() ?? '')]);
  const inlineSheets = cached((css) => joinedSheets(sheetText(css), graph) ?? []);
  const sheetsOf = (file: string | undefined, inline = ''): readonly string[] =>
    file ? linkedSheets(file) : inlineSheets(inline);
  const rewriteHead = (head: string, html: string): string => {
    const sheets = [...head.matchAll(STYLES)].flatMap(([, file, inline]) => sheetsOf(file, inline));
    const needs = needsOf(html, sheets, graph);
    return head.replace(STYLES, (tag: string, file?: string, inline?: string) => {
      const own = sheetsOf(file, inline);
      // A `<style>` with rules of unknown origin stays as it is.
      if (own.length === 0) return tag;
      return runsOf(own, needs)
        .map(({ need, css }) => {
          if (need === 'now') return file ? tag : `<style>${css}</style>`;
          return `<link rel="${TERMINAL_STYLES}" href="${base}${file ?? addFile(css)}">`;
        })
        .join('');
    });
  };
  const pages = mapPages(site, (html) =>
    html.replace(/<head>.*?<\/head>/s, (head) => rewriteHead(head, html)),
  );
  return new Map([...pages, ...added]);
}
