/** The import rules for dependency-cruiser. Imports point down; docs/code/architecture.md describes the layers. */

/** @typedef {{ name: string, from: string, except?: string[], to: string[] }} Layer */

const texts = '^content/i18n/';
const i18n = '^src/i18n/';
const availability = '^src/availability/';
const simulator = '^src/simulator/';
const shell = '^src/shell/';
const course = '^src/course/';
const myCluster = '^src/my-cluster/';
const authoring = '^src/authoring\\.ts$';
const labs = '^labs/';
const widgets = '^src/widgets/';
const widgetAuthoring = '^src/widgets/authoring\\.ts$';
const presenter = '^src/presenter/';
const site = '^src/site/';
const cli = '^src/cli/';
const project = '^(src|labs|content|tools|tests)/';

/** The subsystems of the simulator, each with those that it may import. */
const SUBSYSTEMS = {
  settings: '',
  kernel: '',
  hardware: 'kernel',
  os: 'kernel|hardware',
  zfs: 'kernel|hardware|os',
  quorum: 'kernel|hardware|os',
  pmxcfs: 'kernel|hardware|os|quorum',
  ceph: 'kernel|hardware|os|quorum|pmxcfs',
  tasks: 'kernel|hardware|os|quorum|pmxcfs',
  storage: 'kernel|hardware|os|zfs|quorum|pmxcfs|ceph|tasks',
  guests: 'kernel|hardware|os|zfs|quorum|pmxcfs|tasks|storage',
  replication: 'kernel|hardware|os|zfs|quorum|pmxcfs|tasks|storage|guests',
  migration: 'kernel|hardware|os|zfs|quorum|pmxcfs|tasks|storage|guests|replication',
  ha: 'kernel|hardware|os|zfs|quorum|pmxcfs|tasks|storage|guests|replication|migration',
};

/** Each folder of `src/course/` may import those before it. */
export const COURSE_FOLDERS = [
  'base',
  'files',
  'script',
  'start',
  'run',
  'progress',
  'three-architectures',
  'models',
  'quiz',
  'cards',
  'web-interface',
  'exercise',
  'judge',
  'demo',
  'drill',
  'how-to',
  'make-exercise',
  'exam',
  'advice',
  'practice',
  'assignment',
];

/** Each group of widgets may import those before it. */
const WIDGET_GROUPS = ['ui', 'workbench', 'study', 'explorables', 'figures', 'activities'];

/** The game is a player of its own, built from inner parts of the figures' player. */
const shopGamePlayer = `${widgets}figures/shop-game/ShopGame\\.tsx$`;

/** Files of explorables that Node or the worker loads. Neither can load the components behind `authoring.ts`. */
const LOADED_OUTSIDE_PAGES = [
  '/widget\\.ts$',
  '/cluster-planner/(figures|settings|texts)\\.ts$',
  '/three-architectures/(result|texts)\\.ts$',
];

const belowCourse = [shell, simulator, availability];
const belowWidgets = [myCluster, course, ...belowCourse, texts];

/**
 * Creates a layer for each folder, which may import the folders before it and everything in `below`.
 * @type {(parent: string, folders: string[], below: string[]) => Layer[]}
 */
const ordered = (parent, folders, below) =>
  folders.map((name, index) => ({
    name,
    from: `${parent}${name}/`,
    to: [...folders.slice(0, index).map((lower) => `${parent}${lower}/`), ...below],
  }));

/**
 * Each layer may import itself, `src/i18n/` and its `to`.
 * @type {Layer[]}
 */
const LAYERS = [
  { name: 'i18n', from: i18n, to: [] },
  { name: 'availability', from: availability, to: [] },
  ...Object.entries(SUBSYSTEMS).map(([name, lower]) => ({
    name,
    from: `${simulator}${name}/`,
    to: [`${simulator}(settings|${lower})/`],
  })),
  {
    name: 'simulator',
    from: simulator,
    except: [`${simulator}(${Object.keys(SUBSYSTEMS).join('|')})/`],
    to: [],
  },
  { name: 'shell', from: shell, to: [simulator] },
  ...ordered(course, COURSE_FOLDERS, [...belowCourse, texts]),
  { name: 'my-cluster', from: myCluster, to: [course, ...belowCourse, texts] },
  { name: 'authoring', from: authoring, to: [myCluster, course, ...belowCourse] },
  { name: 'widget-authoring', from: widgetAuthoring, to: [`${widgets}ui/`, availability] },
  {
    name: 'widgets',
    from: widgets,
    except: [`${widgets}(${WIDGET_GROUPS.join('|')})/`, widgetAuthoring],
    to: belowWidgets,
  },
  ...ordered(widgets, WIDGET_GROUPS, belowWidgets).map((layer) =>
    layer.name === 'ui' ? layer : { ...layer, to: [...layer.to, widgetAuthoring] },
  ),
  { name: 'presenter', from: presenter, to: [widgets, ...belowWidgets] },
  { name: 'site', from: site, to: [presenter, widgets, labs, ...belowWidgets] },
  { name: 'cli', from: cli, to: [site, ...belowWidgets] },
];

const PURE = [i18n, availability, simulator, shell, course, myCluster];
const PURE_MAY_USE = [
  'zod',
  're2js',
  'pure-rand',
  'ts-fsrs',
  'yaml',
  'fflate',
  '@noble/hashes',
  '@exodus/bytes',
];

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    ...LAYERS.map(({ name, from, except = [], to }) => ({
      name: `upward-import-from-${name}`,
      comment: `${name} may import only itself and lower layers.`,
      severity: 'error',
      from: { path: from, pathNot: except },
      to: { path: project, pathNot: [from, ...to, i18n] },
    })),
    {
      name: 'unlisted-course-folder',
      comment: 'Add each folder of src/course to COURSE_FOLDERS.',
      severity: 'error',
      from: { path: course, pathNot: `${course}(${COURSE_FOLDERS.join('|')})/` },
      to: {},
    },
    {
      name: 'exercises-import-only-authoring',
      comment: 'An exercise imports only src/authoring.ts and files in its own folder.',
      severity: 'error',
      from: { path: '^(labs/.+/)[^/]+$' },
      to: { pathNot: [authoring, '^$1'] },
    },
    {
      name: 'explorables-import-authoring',
      comment:
        'An explorable takes the shared parts from src/widgets/authoring.ts. Re-export a missing one there.',
      severity: 'error',
      from: { path: `${widgets}explorables/`, pathNot: LOADED_OUTSIDE_PAGES },
      to: { path: [`${widgets}ui/`, i18n], dynamic: false },
    },
    {
      name: 'figures-import-authoring',
      comment: 'A figure takes the cast and the player from src/widgets/figures/authoring.ts.',
      severity: 'error',
      from: { path: `${widgets}figures/[^/]+/`, pathNot: shopGamePlayer },
      to: { path: `${widgets}ui/(drawings|live-figure)/` },
    },
    {
      name: 'cycle',
      comment: 'Files must not import each other in a cycle.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'pure-parts-stay-pure',
      comment: 'The layers below the widgets use no library that accesses the clock, the DOM or the network.',
      severity: 'error',
      from: { path: PURE },
      to: {
        path: 'node_modules/|^[a-z@]',
        pathNot: [project, ...PURE_MAY_USE.map((name) => `node_modules/${name}/`)],
      },
    },
    {
      name: 'not-found',
      comment: 'Every import must resolve.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true, pathNot: '^(astro|virtual):' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: ['\\.css$', '^(?!content/i18n/).*\\.json$'] },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'default'],
      extensions: ['.ts', '.tsx', '.mjs', '.js'],
    },
  },
};
