/**
 * Groups client modules that are always downloaded together. Left alone, the bundler makes one chunk for each set of
 * importers: over a hundred small files for a terminal, which compress badly and queue up on the network.
 */
import { existsSync, realpathSync } from 'node:fs';
import { assertNoCycle, type Bundle, type ChunkRule, chunkFinder, type ModuleGraph } from './chunk-rules.ts';

/** Modules that a workbench imports lazily but always needs. */
export const WORKBENCH_RUNTIME = [
  'src/widgets/workbench/scene/cluster-scene.ts',
  'src/shell/lineeditor/completion.ts',
  'src/widgets/workbench/picture/model/index.ts',
  'src/widgets/workbench/picture/model/pools.ts',
  'src/widgets/workbench/timeline/story-view.ts',
];

/** Modules that a lab imports lazily but always needs, besides its own exercise. */
export const LAB_RUNTIME = ['src/widgets/activities/lab/task-pane-parts.ts'];

/** The same for the live demo. */
export const DEMO_RUNTIME = [
  'src/widgets/activities/demo/demo-playback.ts',
  'src/widgets/activities/demo/shop-view.ts',
  'src/widgets/workbench/exercises.ts',
];

/** What a World with Ceph needs before it can run. */
export const CEPH_RULES = 'src/simulator/ceph/rules.ts';

const BROWSER_VIEW = 'src/widgets/workbench/browser-view/index.ts';
const CLICK_MODE = 'src/widgets/activities/lab/click/ClickMode.tsx';
/** Further modules that a lab needs in Click mode. */
export const CLICK_RUNTIME = [BROWSER_VIEW, CLICK_MODE];

const PAGE_SCRIPT = 'src/site/client/page.ts';
/** What every page or nearly every widget needs. */
const EVERY_PAGE = [PAGE_SCRIPT, 'src/widgets/ui/frame/ErrorBoundary.tsx', 'src/i18n/duration.ts'];
/** What the landing page loads after a click. */
const SIMULATOR = ['src/simulator/experiments/dual-node.ts', 'src/widgets/workbench/picture/model/index.ts'];
const PICTURE = ['src/widgets/workbench/picture/ClusterPicture.tsx', ...SIMULATOR];
const TERMINAL = ['src/widgets/workbench/FreeWorkbench.tsx', ...WORKBENCH_RUNTIME];
const LAB = ['src/widgets/activities/lab/Lab.tsx', ...LAB_RUNTIME, ...TERMINAL];
const QUORUM_FIGURES = 'src/widgets/figures/quorum/QuorumFigures.tsx';
const CEPH_MODEL = 'src/course/models/architecture/ceph-model.ts';
const NEXT_STEP = 'src/widgets/study/progress/next-link.ts';
const CALCULATOR = 'src/widgets/explorables/availability/calculator/Calculator.tsx';
const PRACTICE = 'src/widgets/study/practice/Practice.tsx';
const DEMO = 'src/widgets/activities/demo/Demo.tsx';
const families = (...names: string[]): string[] =>
  names.map((name) => `src/shell/programs/families/${name}.ts`);
const QM = families('vms');
const HOST_PROGRAMS = families('core', 'system', 'zfs', 'disks');
const GUEST_PROGRAMS = families('containers', 'storage', 'ha');

/**
 * A module goes to the first rule that takes it. The bundler places the rest. Keep a rule only if, without it, a case
 * of the `cold-load` benchmark needs at least four more requests or 5 kB more, or a page grows past its budget.
 */
const RULES: readonly ChunkRule[] = [
  { chunk: 'page-base', from: EVERY_PAGE },
  // A lesson's questions need these, and would otherwise load the whole frame of the widgets.
  {
    chunk: 'page-base',
    from: ['src/site/client/lesson-question.ts'],
    path: /format-number|text\/backticks|announce|quiz\/(key|missed|lesson-answer)\./,
  },
  // Picture questions share these with the simulator, and would otherwise load its chunks.
  { chunk: 'page-base', from: [PRACTICE, ...SIMULATOR], path: /i18n\/list\.|files\/base64-url/ },
  { chunk: 'random', from: [PRACTICE], path: /kernel\/(random|fnv1a)|pure-rand/ },
  { chunk: 'simulator', from: SIMULATOR, alsoFrom: [...LAB, ...CLICK_RUNTIME, ...QM], isLazy: true },
  // The landing page needs the rest at once, and a lab only when a guest is replicated or migrated.
  { chunk: 'transfers', from: SIMULATOR, isLazy: true },
  { chunk: 'shell', from: WORKBENCH_RUNTIME, isLazy: true },
  // The picture shares these drawings with the lessons' figures.
  { chunk: 'cast', from: PICTURE, path: /drawings\/cast\/.*\.tsx?$/ },
  // The availability calculator draws the customers, and would otherwise load the figures' player.
  { chunk: 'cast', from: [CALCULATOR], path: /drawings\/cast\/.*\.tsx?$/ },
  // The figures on quorum need none of the simulator's other rules.
  { chunk: 'votes', from: [QUORUM_FIGURES], path: /simulator\/quorum\// },
  { chunk: 'picture-base', from: PICTURE, onlyWith: /ClusterPicture|page-scenes/ },
  { chunk: 'workbench-base', from: TERMINAL, onlyWith: /page-scenes/ },

  // The rest of a terminal is shared with smaller widgets. It is split by topic, so that each loads only its part.
  { chunk: 'pool-rules', from: SIMULATOR, onlyWith: /presenter\/builder\// },
  {
    chunk: 'page-base',
    from: TERMINAL,
    path: /src\/(widgets|simulator\/(kernel|hardware|story))\/.*\.tsx?$/,
    isTiny: true,
  },
  { chunk: 'next-step', from: [NEXT_STEP], path: /next-(step|link)|learning-path|\/path[.-]|standing/ },
  { chunk: 'zfs-basics', from: LAB, path: /simulator\/zfs\// },
  // The figures on Ceph would otherwise load the next chunk, and zod with it.
  { chunk: 'host-rules', from: [CEPH_MODEL], alsoFrom: TERMINAL, path: /simulator\// },
  { chunk: 'small-rules', from: TERMINAL, path: /simulator\/(?!scenarios)/ },
  { chunk: 'starts', from: TERMINAL, path: /\/(scenarios|course\/base|scene|lineeditor)\/|start\.ts/ },
  { chunk: 'saved-runs', from: TERMINAL, path: /course\/(run|files)\/|start\/.*schema|shell\/session\// },
  { chunk: 'shell-words', from: TERMINAL, path: /shell\/(language\/|limits|near-names)/ },
  { chunk: 'widget-frame', from: LAB, path: /widgets\/ui\/(?!drawings)|copy-text|i18n\/ownership/ },
  {
    chunk: 'guide-frame',
    from: LAB,
    path: /workbench\/task-pane\/|texts\.ts|i18n\/(workbench|terminal|lab)\./,
  },

  // What labs, the web interface and `qm` add to a terminal.
  // Labs share this small module with the web interface, which would otherwise load all of the next chunk.
  { chunk: 'shell', from: LAB, isLazy: true, path: /course\/web-interface\/statements/ },
  { chunk: 'exercises', from: LAB, isLazy: true, path: /src\/course\/|widgets\/workbench\/|virtual:/ },
  { chunk: 'answers', from: LAB, path: /src\/availability\/|reading|quiz\/(grade|answer-state)/ },
  { chunk: 'questions', from: LAB, path: /(course|study|i18n)\/quiz[/.]/ },
  { chunk: 'api', from: [BROWSER_VIEW], isLazy: true, path: /src\/(shell|simulator)\// },
  { chunk: 'click-actions', from: [BROWSER_VIEW], alsoFrom: [CLICK_MODE], isLazy: true },
  { chunk: 'qm-base', from: QM, alsoFrom: HOST_PROGRAMS, isLazy: true },
  { chunk: 'guest-base', from: QM, alsoFrom: GUEST_PROGRAMS, isLazy: true },

  // The formulas of availability are a few hundred bytes each. The pool tools need only the first of these.
  { chunk: 'answers', from: [CALCULATOR], path: /availability\/notation\/duration/ },
  { chunk: 'formulas', from: [CALCULATOR], path: /src\/availability\/|quantity-formats/ },
  // Every field for a number or a duration needs these. Other controls need only the texts.
  { chunk: 'control-texts', from: [CALCULATOR], path: /controls\/texts\.|i18n\/availability\./ },
  {
    chunk: 'fields',
    from: [CALCULATOR],
    path: /controls\/(useDraft|typing|reading-note|issue-text|TextField|NotationField)\./,
  },
  { chunk: 'choices', from: [CALCULATOR], path: /controls\/(Select|Choice|options)\./ },
  { chunk: 'unit-fields', from: [CALCULATOR], path: /controls\/(Duration|Percent)Field\./ },

  // The demo shares these small modules with the decks.
  { chunk: 'architectures', from: [DEMO], path: /three-architectures\/architectures/ },
  { chunk: 'bet', from: [DEMO], path: /study\/bet\// },
  {
    chunk: 'demo-base',
    from: [DEMO],
    path: /demo\/(model|(page-)?plan|page-playbacks|demo-input|texts|typed-|slide-|Outage)|i18n\/demo\./,
  },

  // The player, and the drawings that most figures have.
  {
    chunk: 'player',
    from: [QUORUM_FIGURES],
    path: /(live-figure|drawings\/cast\/|figures\/two-servers).*\.(tsx?|json)$/,
  },

  // What all rounds of questions share, and what a widget needs to keep its settings in a link.
  {
    chunk: 'question-form',
    from: [PRACTICE],
    path: /(course\/quiz|study\/(quiz|pictures))\/(?!saved-round|weakest|PartQuiz|ResultScreen).*\.tsx?$|i18n\/pictures\./,
  },
  { chunk: 'linked-settings', from: [PRACTICE], path: /link-fields|useLinkedSettings|usePrinting/ },
];

/** @throws for a path that no longer exists, which would otherwise change the chunks unnoticed. */
export function moduleId(path: string): string {
  if (!existsSync(path)) throw new Error(`src/site/build/chunks.ts names ${path}, which does not exist.`);
  return realpathSync(path).replaceAll('\\', '/');
}

/** All icons go through the package's index, so only the bundler knows which of them several entry points use. */
const ICONS = { name: 'icons', test: /lucide-preact/, minShareCount: 3 };

function chunkGroups() {
  const rules = RULES.map((rule) => ({
    ...rule,
    from: rule.from.map(moduleId),
    alsoFrom: rule.alsoFrom?.map(moduleId),
  }));
  // It sets up the page when it runs, which importing a shared chunk must not do.
  const pageScript = moduleId(PAGE_SCRIPT);
  let chunkOf: ReturnType<typeof chunkFinder> | undefined;

  function name(id: string, graph: ModuleGraph): string | undefined {
    chunkOf ??= chunkFinder(rules, graph, moduleId('.'));
    return id === pageScript || ICONS.test.test(id) ? undefined : chunkOf(id);
  }

  return { includeDependenciesRecursively: false, groups: [ICONS, { name, debugName: 'rules' }] };
}

/** A plugin, because Astro overrides `preserveEntrySignatures` in the configuration. */
export function chunksPlugin() {
  return {
    name: 'quorate-chunks',
    apply: 'build' as const,
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
    options: (options: object) => ({ ...options, preserveEntrySignatures: 'allow-extension' as const }),
    // Otherwise each exercise would load everything that the authoring interface re-exports, and each link the parsers.
    transform: {
      filter: { id: /\/src\/authoring\.ts$|\/controls\/quantity-formats\.ts$/ },
      handler: () => ({ moduleSideEffects: false }),
    },
    outputOptions: (options: object) => ({ ...options, codeSplitting: chunkGroups() }),
    generateBundle: (_options: unknown, bundle: Bundle) => assertNoCycle(bundle),
  };
}
