const lines = (...all: string[]): string => all.join('\n');
const astro = (script: string, template = ''): string => lines('---', script, '---', template);
const page = (title: string, ...body: string[]): string => lines('---', `title: ${title}`, '---', ...body);

/** The files of a project with one of each kind of reference. Each browser test is named after its page. */
export const SMALL_PROJECT = {
  'astro.config.mjs': "import './src/site/build/options.ts';",
  'vitest.config.ts': "export default { setupFiles: ['tests/seed.ts'] };",
  'docs/code/formats.md': '# Formats',
  'public/favicon.svg': '',

  'src/course/types.ts': 'export type Sum = number;',
  'src/course/sum.ts': "import type { Sum } from './types.ts'; export const sum = (a, b) => a + b;",
  'src/widgets/dial/Dial.tsx': lines(
    "import de from '#content/i18n/dial.de.json' with { type: 'json' };",
    "import { sum } from '#course/sum.ts';",
    "import './dial.css';",
    "export const details = () => import('./details.ts');",
    "export const worker = new Worker(new URL('../worker.ts', import.meta.url));",
  ),
  'src/widgets/dial/dial.css': '@import "./needle.css";',
  'src/widgets/figures/pool/PoolFigures.tsx': '',
  'src/site/marks.ts': "import { readFileSync } from 'node:fs'; readFileSync('content/marks.yaml');",
  'src/site/components/Dial.astro': astro(
    "import Dial from '../../widgets/dial/Dial.tsx'; import '../marks.ts';",
    "<script>import '../client/dial.ts';</script>",
  ),
  'src/site/components/Chart.astro': '',
  'src/site/components/Deck.astro': astro("import { slides } from 'virtual:quorate-slides';"),
  'src/site/build/options.ts': `export default ['./src/site/page/Footer.astro', \`./src/site/styles/\${name}.css\`];`,
  'src/site/exercises/index.ts': "import { globSync } from 'node:fs'; globSync('*', { cwd: 'labs' });",
  'tools/package/run.ts': `new URL(\`../../src/site/lms/\${name}.ts\`, import.meta.url);`,

  'content/docs/zfs/dial.mdx': page('Dial', '<Dial />', '<Lab id="LAB-11" />'),
  'content/docs/en/zfs/plain.mdx': page('Plain', '<PoolFigure />', '<Slide>', '<Chart />', '</Slide>'),
  'content/docs/presenter/deck.mdx': page('Deck', '<Deck />'),
  'content/docs/how-to/unlock.mdx': page('Unlock'),
  'labs/pull-plug/exercise.yaml': 'id: LAB-11',
  'labs/how-to/unlock/exercise.yaml': 'id: unlock',

  'tests/unit/sum.test.ts': "import '../../src/course/sum.ts';",
  'tests/unit/dial.test.tsx': "import '../../src/widgets/dial/Dial.tsx';",
  'tests/unit/manual.test.ts': "import { globSync } from 'node:fs'; globSync('docs/**/*.md');",
  'tests/unit/wording.test.ts': "import { globSync } from 'node:fs'; globSync('content/{docs,quizzes}/**');",
  'tests/unit/pull-plug.test.ts':
    "import { loadExercise } from '../../src/site/exercises/index.ts';\nloadExercise('LAB-11');",
  'tests/unit/every-lab.slow.test.ts': lines(
    "import { labIds } from '../../src/site/exercises/index.ts';",
    "import './support/selected-exercises.ts';",
  ),
  'tests/browser/pages.spec.ts': '',
  'tests/browser/deck.spec.ts': "import './support/deck.ts';",
  'tests/browser/visits.tsv': lines(
    'deck.spec.ts › deck\t/presenter/deck/',
    'pages.spec.ts › dial\t/zfs/dial/',
    'pages.spec.ts › plain\t/zfs/plain/',
    'pages.spec.ts › guide\t/how-to/unlock/',
    'pages.spec.ts › lab\t/labs/lab-11/',
    'pages.spec.ts › html\t/*',
  ),
  'tests/release/support/pages.ts': "export const DECK = 'presenter/deck/';",
  'tests/release/nginx.spec.ts': "import { DECK } from './support/pages.ts';",
  'tests/release/scorm.spec.ts': "open('progress/');",
};
