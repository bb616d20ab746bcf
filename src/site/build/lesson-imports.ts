/** Automatically imports the components that a lesson's MDX uses, so that authors need no import statements. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { splitLanguage } from '#i18n/language.ts';
import { withGuideParts } from './guide-source.ts';
import { wrappedWidgets } from './wrappers.ts';

const FOLDERS = ['../components/', '../figures/', '../how-to/tags/'].map(
  (folder) => new URL(folder, import.meta.url),
);
const FRONT_MATTER = /^---\r?\n[\s\S]*?\r?\n---\r?\n/;

/**
 * Component name → its file, for every component a lesson may use.
 * @throws if two of them have the same name.
 */
export function lessonComponents(): ReadonlyMap<string, string> {
  const files = FOLDERS.flatMap((folder) =>
    readdirSync(folder)
      .filter((file) => file.endsWith('.astro'))
      .map((file) => [file.slice(0, -'.astro'.length), fileURLToPath(new URL(file, folder))] as const),
  );
  const generated = Array.from(wrappedWidgets(), ([path, { tag }]) => [tag, path] as const);
  const components = new Map<string, string>();
  for (const [name, file] of [...generated, ...files]) {
    const first = components.getOrInsert(name, file);
    if (first !== file) throw new Error(`${first} and ${file} both define <${name}>. Rename one.`);
  }
  return components;
}

/** The lesson's text with an import for every component that it uses and does not import itself. */
export function withImports(text: string, components: ReadonlyMap<string, string>): string {
  const imports = [...components]
    .filter(([name]) => new RegExp(`<${name}[\\s/>]`).test(text))
    .filter(([name]) => !new RegExp(`import\\s+${name}\\b`).test(text))
    .map(([name, file]) => `import ${name} from '${file}';\n`);
  if (imports.length === 0) return text;
  const head = FRONT_MATTER.exec(text)?.[0] ?? '';
  return `${head}\n${imports.join('')}\n${text.slice(head.length)}`;
}

/** A Vite plugin that adds missing imports before MDX is compiled. */
export function lessonImports() {
  let components: ReadonlyMap<string, string> | undefined;
  return {
    name: 'quorate-lesson-imports',
    enforce: 'pre' as const,
    watchChange() {
      components = undefined;
    },
    transform: {
      filter: { id: /content\/docs\/.*\.mdx$/ },
      handler: (code: string, file = '') => {
        components ??= lessonComponents();
        const { lang } = splitLanguage(file.split('/content/docs/').at(-1) ?? '');
        const isGuide = /^guide:/m.test(FRONT_MATTER.exec(code)?.[0] ?? '');
        return {
          code: withImports(isGuide ? withGuideParts(code, lang) : code, components),
          map: null,
        };
      },
    },
  };
}
