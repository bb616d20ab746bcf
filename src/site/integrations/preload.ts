/** Lets pages that consist of a workbench request all of its scripts at once, instead of one import after the other. */
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { moduleId, reachable, WORKBENCH_RUNTIME } from './chunks.ts';

const WORKBENCH_PAGE = /<[^<>]* data-workbench[^<>]* data-layout="page"/;
const EAGER_ISLAND = /<astro-island [^>]*client="load"[^>]*>/g;
const ISLAND_SCRIPT = /(?<=(?:component|renderer)-url="[^"]*\/)_astro\/[^"]+/g;
const PAGE_SCRIPT = /(?<=<script type="module" src="[^"]*\/)_astro\/[^"]+/g;
const STYLE_SHEET = /<link rel="stylesheet" href="[^"]*\/(_astro\/[^"]+\.([\w-]{8})\.css)">/g;

/** Over HTTP/1.1 a browser has six connections. The two largest files take longest, so they get theirs first. */
const LARGE_FILES = 2;

/** The client's output. File names are relative to the site's root. */
interface ClientFiles {
  readonly scripts: Map<string, { readonly imports: readonly string[]; readonly bytes: number }>;
  readonly styleSheets: Set<string>;
  /** The scripts that contain `WORKBENCH_RUNTIME`. */
  readonly runtime: string[];
}

function withPreloads(html: string, base: string, { scripts, runtime }: ClientFiles): string {
  const islands = (html.match(EAGER_ISLAND) ?? []).flatMap((tag) => tag.match(ISLAND_SCRIPT) ?? []);
  const bytesOf = (file: string) => scripts.get(file)?.bytes ?? 0;
  const withImports = (roots: readonly string[]) =>
    [...reachable(roots, (file) => scripts.get(file)?.imports)].sort((a, b) => bytesOf(b) - bytesOf(a));
  const late = withImports(runtime);
  const files = [...late.slice(0, LARGE_FILES), ...withImports(islands), ...late];
  const links = [...new Set([...files, ...withImports(html.match(PAGE_SCRIPT) ?? [])])].map(
    (file) => `<link rel="modulepreload" href="${base}${file}">`,
  );
  return html.replace('</head>', () => `${links.join('')}</head>`);
}

/**
 * Astro links a style sheet twice if the server's and the client's chunk have different names. The last link stays,
 * with the client's name, which is the one that dynamic imports ask for.
 */
function withoutRepeatedStyles(html: string, { styleSheets }: ClientFiles): string {
  const links = [...html.matchAll(STYLE_SHEET)];
  return html.replace(STYLE_SHEET, (link: string, _file: string, hash: string, index: number) => {
    const same = links.filter((other) => other[2] === hash);
    if (same.at(-1)?.index !== index) return '';
    return same.find(([, file = '']) => styleSheets.has(file))?.[0] ?? link;
  });
}

export function preloadWorkbench(): AstroIntegration {
  const client: ClientFiles = { scripts: new Map(), styleSheets: new Set(), runtime: [] };
  let base = '/';

  return {
    name: 'quorate-preload',
    hooks: {
      'astro:config:setup': ({ config, updateConfig }) => {
        base = config.base;
        updateConfig({
          vite: {
            plugins: [
              {
                name: 'quorate-chunk-graph',
                applyToEnvironment: ({ name }) => name === 'client',
                writeBundle(_options, bundle) {
                  const runtime = WORKBENCH_RUNTIME.map(moduleId);
                  for (const file of Object.values(bundle)) {
                    if (file.fileName.endsWith('.css')) client.styleSheets.add(file.fileName);
                    if (file.type !== 'chunk') continue;
                    client.scripts.set(file.fileName, { imports: file.imports, bytes: file.code.length });
                    const ids = [file.facadeModuleId, ...file.moduleIds];
                    if (runtime.some((id) => ids.includes(id))) client.runtime.push(file.fileName);
                  }
                },
              },
            ],
          },
        });
      },
      'astro:build:done': async ({ dir }) => {
        const root = fileURLToPath(dir);
        const pages = (await readdir(root, { recursive: true })).filter((name) => name.endsWith('.html'));
        for (const page of pages) {
          const html = withoutRepeatedStyles(await readFile(join(root, page), 'utf8'), client);
          await writeFile(
            join(root, page),
            WORKBENCH_PAGE.test(html) ? withPreloads(html, base, client) : html,
          );
        }
      },
    },
  };
}
