/**
 * `npm run diagrams`: renders the changed sources in content/diagrams and removes SVGs that no longer have a source.
 * It also draws the link previews. Both are committed; the site's build only reads them.
 */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type DiagramSource, readDiagram, rendererOf, svgFileNameOf } from '#site/diagrams/source.ts';
import { openDiagramRenderer } from './drawing/draw.ts';
import { drawPreviews } from './previews/draw.ts';

const ROOT = new URL('../../', import.meta.url);
const SOURCES = new URL('content/diagrams/', ROOT);
const RENDERED = new URL('content/diagrams/rendered/', ROOT);
const CODE = new URL('tools/diagrams/drawing/', ROOT);

function rendererFingerprint(): string {
  const code = readdirSync(CODE, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .map((file) => [file.replaceAll('\\', '/'), readFileSync(new URL(file, CODE), 'utf8')] as const);
  return rendererOf(readFileSync(new URL('package.json', ROOT), 'utf8'), code);
}

const sources = readdirSync(SOURCES)
  .filter((file) => file.endsWith('.mmd'))
  .sort()
  .map((file) => readDiagram(file, readFileSync(new URL(file, SOURCES), 'utf8')));
const fingerprint = rendererFingerprint();
const wanted = new Map(sources.map((source) => [svgFileNameOf(source, fingerprint), source]));
const present = new Set(readdirSync(RENDERED).filter((file) => file.endsWith('.svg')));

async function drawMissing(missing: readonly (readonly [string, DiagramSource])[]): Promise<number> {
  if (missing.length === 0) return 0;
  const diagramRenderer = await openDiagramRenderer();
  let failures = 0;
  for (const [file, source] of missing) {
    try {
      writeFileSync(new URL(file, RENDERED), `${await diagramRenderer.draw(source)}\n`);
      console.log(`drawn ${file}`);
    } catch (error) {
      failures++;
      console.error(
        `✗ content/diagrams/${source.name}.${source.lang}.mmd: ${error instanceof Error ? error.message : error}`,
      );
    }
  }
  await diagramRenderer.close();
  return failures;
}

const missing = [...wanted].filter(([file]) => !present.has(file));
const failures = await drawMissing(missing);
const stale = [...present].filter((file) => !wanted.has(file));
for (const file of stale) rmSync(new URL(file, RENDERED));
console.log(
  `${wanted.size} diagrams: ${missing.length - failures} drawn, ${wanted.size - missing.length} unchanged, ${stale.length} stale removed, ${failures} failed.`,
);
await drawPreviews();
process.exitCode = failures === 0 ? 0 : 1;
