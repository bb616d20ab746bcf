/**
 * Reads what the widgets declare about themselves, in the `widget.yaml` of their folders. Wrappers, chunks, preloads and
 * embed pages follow from that. docs/code/widgets.md explains the fields.
 */
import { existsSync, globSync } from 'node:fs';
import { posix } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod/mini';
import { contentFile } from './content-file.ts';
import { cached } from './graph.ts';

/** A path in the site, such as `/questions/pictures.json`. Every other path names a module. */
export const isSiteFile = (path: string): boolean => path.startsWith('/');

const TAG = /^[A-Z]\w*$/;

/** The schema of a `widget.yaml` in `folder`. It makes each path relative to the project's root. */
function schemaIn(folder: string) {
  const fromRoot = (path: string): string =>
    isSiteFile(path) || /^(src|content)\//.test(path) ? path : posix.join(folder, path);
  const exists = (path: string): boolean => isSiteFile(path) || existsSync(path.replace(/#\w+$/, ''));
  const path = z
    .pipe(z.string(), z.transform(fromRoot))
    .check(z.refine(exists, { error: ({ input }) => `There is no file ${input}` }));
  const exported = path.check(z.regex(/#\w+$/, 'Name the export too, as in settings.ts#PRESETS'));
  const fields = z.strictObject({
    component: z.union([path, z.record(z.string(), path)]),
    start: z.optional(z.enum(['load', 'visible', 'reached'])),
    wrapper: z.optional(path),
    presets: z.optional(exported),
    props: z.optional(exported),
    noScript: z.optional(exported),
    embed: z._default(z.boolean(), false),
    extends: z.optional(z.string()),
    preloads: z._default(z.array(path), []),
    lazy: z._default(z.record(z.string(), z.array(path)), {}),
    anchor: z.optional(z.string()),
  });
  return z
    .record(
      z.string(),
      fields.check(z.refine(({ start, wrapper }) => !start !== !wrapper, 'Give either `start` or `wrapper`')),
    )
    .check(
      z.refine(
        (widgets) => Object.keys(widgets).every((tag) => TAG.test(tag)),
        'A tag is one word that begins with a capital letter',
      ),
    );
}

export interface Widget extends NonNullable<z.infer<ReturnType<typeof schemaIn>>[string]> {
  readonly tag: string;
  /** The file that declares it. */
  readonly file: string;
  /** The first part of a figure's anchor. Other widgets have none. */
  readonly figureTopic?: string;
}

const readerOf = cached((file) =>
  contentFile(file, (text) => schemaIn(posix.dirname(file)).parse(parse(text))),
);
const filesLike = (pattern: string): string[] =>
  globSync(pattern)
    .map((file) => file.replaceAll('\\', '/'))
    .sort();

/** A figure needs no declaration, because its tag follows from its file's name: `DualNodeFigures.tsx` is `<DualNodeFigure>`. */
function figureIn(file: string): Widget {
  const name = posix.basename(file, 'Figures.tsx');
  const figureTopic = name.replace(/([a-z\d])([A-Z])/g, '$1-$2').toLowerCase();
  return {
    tag: `${name}Figure`,
    file,
    figureTopic,
    component: file,
    start: 'visible',
    embed: false,
    preloads: [],
    lazy: {},
  };
}

/** @throws if a declaration is invalid, names a file or widget that does not exist, or repeats a tag. */
export function readWidgets(): readonly Widget[] {
  const declared = filesLike('src/{widgets,presenter}/**/widget.yaml').flatMap((file) =>
    Object.entries(readerOf(file)()).map(([tag, fields]): Widget => ({ ...fields, tag, file })),
  );
  const widgets = [...declared, ...filesLike('src/widgets/figures/*/*Figures.tsx').map(figureIn)];
  return widgets.map((widget) => {
    const duplicate = widgets.find((other) => other !== widget && other.tag === widget.tag);
    if (duplicate)
      throw new Error(`${widget.file} and ${duplicate.file} both define <${widget.tag}>. Rename one.`);
    if (!widget.extends) return widget;
    const base = widgets.find(({ tag }) => tag === widget.extends);
    if (!base)
      throw new Error(
        `${widget.file}: ${widget.tag} extends ${widget.extends}, which no widget.yaml declares.`,
      );
    return { ...widget, preloads: [...base.preloads, ...widget.preloads] };
  });
}

/** The widget's component, or those of all its presets. */
export const componentsOf = ({ component }: Widget): readonly string[] =>
  typeof component === 'string' ? [component] : Object.values(component);
