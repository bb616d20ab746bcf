/**
 * Generates the `.astro` component behind each declared widget's tag, because Astro finds an island only by a static
 * import in such a file. It has the path that a file of that name would have, but exists only in the bundler.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { componentsOf, readWidgets, type Widget } from './declarations.ts';
import type { GeneratedModules } from './generated-modules.ts';
import { moduleId } from './graph.ts';

const quoted = (path: string): string => JSON.stringify(moduleId(path));

const pathOf = ({ tag, figureTopic }: Widget): string =>
  moduleId(`src/site/${figureTopic ? 'figures' : 'components'}/${tag}.astro`);

/** The widgets that need a generated wrapper, by its path. */
export function wrappedWidgets(): ReadonlyMap<string, Widget> {
  const widgets = readWidgets().filter(({ start }) => start);
  const hidden = widgets.find((widget) => existsSync(pathOf(widget)));
  if (hidden)
    throw new Error(`${hidden.file} and ${pathOf(hidden)} both define <${hidden.tag}>. Remove one.`);
  return new Map(widgets.map((widget) => [pathOf(widget), widget]));
}

/** Imports `FILE#EXPORT` under another name, which is undefined without such a reference. */
function importAs({ file: declaration, tag }: Widget, name: string, reference: string | undefined): string {
  if (!reference) return `const ${name} = undefined;`;
  const [file = '', exported] = reference.split('#');
  // The dev server gives undefined for a missing export, instead of an error.
  const message = `${declaration}: <${tag}> needs the export '${exported}' of ${file}, which has none.`;
  return `import { ${exported} as ${name} } from ${quoted(file)};\nif (!${name}) throw new Error(${JSON.stringify(message)});`;
}

function widgetSource(widget: Widget): string {
  const { tag, component, start, noScript } = widget;
  const presets = typeof component === 'string' ? [] : Object.keys(component);
  const islands = componentsOf(widget).map((_, index) => {
    const isChosen = presets.length === 0 || `props.preset === '${presets[index]}'`;
    return `{${isChosen} && (props.isTool ? <Island${index} client:load {...props} /> : <Island${index} client:${start} {...props} />)}`;
  });
  return `---
${componentsOf(widget)
  .map((file, index) => importAs(widget, `Island${index}`, `${file}#default`))
  .join('\n')}
import { islandProps } from ${quoted('src/site/islands/island-props.ts')};
${importAs(widget, 'prepare', widget.props)}
${importAs(widget, 'texts', noScript)}
${presets.length > 0 ? `const presets = ${JSON.stringify(presets)};` : importAs(widget, 'presets', widget.presets)}
const props = await islandProps(Astro, { tag: '${tag}', presets, prepare });
---
{texts && <noscript><p class="no-script">{texts(props.lang)('noScript')}</p></noscript>}${islands.join('')}`;
}

const figureSource = ({ tag, file, figureTopic }: Widget): string => `---
import Player, { FIGURES } from ${quoted(file)};
import FigureView from ${quoted('src/site/figures/live/FigureView.astro')};
import { isOnFirstScreen, playerProps } from ${quoted('src/site/figures/live/player-props.ts')};
const isFirst = isOnFirstScreen(Astro, '${tag}');
---
<FigureView topic="${figureTopic}" figures={FIGURES} {...Astro.props} {isFirst} hasMore={Astro.slots.has('default')}>
  {isFirst ? <Player client:load {...playerProps(Astro)} /> : <Player client:visible {...playerProps(Astro)} />}
  <slot slot="more" />
</FigureView>`;

export const wrappers: GeneratedModules = {
  ids: /\/(components|figures)\/\w+\.astro$/,
  has: (id) => !existsSync(id) && wrappedWidgets().has(id),
  source(id, dependsOn) {
    const widget = wrappedWidgets().get(id);
    if (!widget) throw new Error(`No widget.yaml declares ${id}.`);
    dependsOn(resolve(widget.file));
    return widget.figureTopic ? figureSource(widget) : widgetSource(widget);
  },
};
