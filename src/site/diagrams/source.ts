/** Parses the metadata of a Mermaid diagram, and derives the file name of its rendered SVG. */
import { createHash } from 'node:crypto';
import { isLang, type Lang } from '#i18n/language.ts';

/** One `content/diagrams/<name>.<lang>.mmd`. */
export interface DiagramSource {
  readonly name: string;
  readonly lang: Lang;
  /** The caption, from the first line: `%% caption: …`. */
  readonly caption: string;
  /** Short name of the picture, `accTitle: …`. */
  readonly title: string;
  /** The text alternative, `accDescr: …` or `accDescr { … }`. */
  readonly desc: string;
  readonly text: string;
  /** The source without title and description, which some diagram types do not support. */
  readonly drawable: string;
}

const TITLE = /^\s*accTitle:\s*(\S.*)$/m;
const DESC = /^\s*accDescr(?::\s*(\S.*)$|\s*\{([^}]*)\})/m;

/**
 * Parses a diagram's source file.
 * @throws if the file name, caption, title or description is missing or malformed
 */
export function readDiagram(file: string, text: string): DiagramSource {
  const [, name, lang] = /^([a-z0-9-]+)\.([a-z]+)\.mmd$/.exec(file) ?? [];
  if (!name || !isLang(lang))
    throw new Error(`content/diagrams/${file}: a diagram is called <name>.de.mmd or <name>.en.mmd.`);
  const caption = /^%% caption: (\S.*)$/m.exec(text.split('\n', 1)[0] ?? '')?.[1];
  if (!caption) throw new Error(`content/diagrams/${file}: the first line must be "%% caption: …".`);
  const title = TITLE.exec(text)?.[1]?.trim();
  const [, line = '', block = ''] = DESC.exec(text) ?? [];
  const desc = `${line}${block}`.trim().replace(/\s+/g, ' ');
  if (!title || !desc)
    throw new Error(`content/diagrams/${file}: accTitle and accDescr must say what it shows.`);
  const drawable = text.replace(TITLE, '').replace(DESC, '');
  return { name, lang, caption, title, desc, text, drawable };
}

/** Returns the SVG's file name, which includes a hash of the source and the renderer. */
export function svgFileNameOf({ name, lang, text }: DiagramSource, renderer: string): string {
  const hash = createHash('sha256').update(renderer).update('\0').update(text).digest('hex');
  return `${name}.${lang}.${hash.slice(0, 12)}.svg`;
}

/**
 * Returns the inputs that the SVGs depend on besides their sources: the Mermaid version in `package.json` and our
 * drawing code.
 * @param code path and text of each file; the paths are used only for sorting
 */
export function rendererOf(packageJson: string, code: readonly (readonly [string, string])[]): string {
  const version = /"mermaid": "([^"]+)"/.exec(packageJson)?.[1] ?? '';
  const texts = [...code].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, text]) => text);
  return [version, ...texts].join('\0');
}
