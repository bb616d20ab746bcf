import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lessonComponents, lessonImports, withImports } from '../../../../src/site/build/lesson-imports.ts';
import { SLIDE_COMPONENTS } from '../../../../src/site/build/slides.ts';
import { releasedLines } from '../../../released/samples.ts';

const known = new Map([
  ['Hook', '/c/Hook.astro'],
  ['TalkSlide', '/c/TalkSlide.astro'],
]);

describe('imports for lessons', () => {
  it('come after the front matter, for the components that are used', () => {
    const text = '---\ntitle: A\n---\n\n<Hook>\n\nText\n\n</Hook>\n';
    expect(withImports(text, known)).toBe(
      "---\ntitle: A\n---\n\nimport Hook from '/c/Hook.astro';\n\n\n<Hook>\n\nText\n\n</Hook>\n",
    );
  });

  it('are not added if the lesson imports the component itself or uses none', () => {
    const own = "import TalkSlide from './mine.astro';\n\n<TalkSlide />\n";
    expect(withImports(own, known)).toBe(own);
    expect(withImports('Hooked on <b>text</b>', known)).toBe('Hooked on <b>text</b>');
  });

  it('are not added for a similarly named component', () => {
    expect(withImports('<Slideshow />', known)).toBe('<Slideshow />');
  });

  it.each(['QuorumSplits', 'RaidMirrorRead', 'ReadErrorCurves', 'StripeStates'])(
    'find %s, with or without its released import',
    (name) => {
      const released = `import ${name} from '../../../../src/site/figures/${name}.astro';\n\n`;
      for (const head of ['', released]) {
        const { code } = lessonImports().transform.handler(`${head}<${name} />\n`);
        expect(code.match(/^import .*/gm)).toEqual([
          expect.stringContaining(`src/compat/components/${name}.astro`),
        ]);
      }
    },
  );

  it.each(readFileSync('tests/released/lesson-imports.txt', 'utf8').trim().split('\n'))(
    'keep the released %s',
    (line) => {
      const name = line.split(' ')[1];
      const { code } = lessonImports().transform.handler(`${line}\n\n<${name} />\n`);
      const files = [...code.matchAll(/^import \w+ from ['"](.*)['"]/gm)].map(([, file]) =>
        resolve('content/docs/module', file),
      );
      expect(files).toEqual([expect.stringContaining(`${name}${line.includes('.tsx') ? '.tsx' : '.astro'}`)]);
      expect(existsSync(files[0])).toBe(true);
    },
  );

  it('are not written by hand in any page of the course', () => {
    const pages = readdirSync('content/docs', { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.mdx'),
    );
    const hasImport = (name: string) =>
      /^import .* from /m.test(readFileSync(`content/docs/${name}`, 'utf8'));
    expect(pages.filter(hasImport)).toEqual([]);
  });

  it('know every component that a release used or offered', () => {
    const names = releasedLines('lesson-components');
    const components = new Map([...lessonComponents(), ...SLIDE_COMPONENTS]);
    expect(names.filter((name) => !components.has(name))).toEqual([]);
  });
});
