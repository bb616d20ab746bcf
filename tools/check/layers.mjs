/**
 * The house: which part may import which others. A part is a folder or a file pattern below the project's root.
 * Arrows point down only; docs/code/architecture.md describes the same layers.
 */

const kernel = '^src/simulator/kernel/';
const hardware = '^src/simulator/hardware/';
const zfs = '^src/simulator/zfs/';
const os = '^src/simulator/os/';
const quorum = '^src/simulator/quorum/';
const pmxcfs = '^src/simulator/pmxcfs/';
const ceph = '^src/simulator/ceph/';
const tasks = '^src/simulator/tasks/';
const storage = '^src/simulator/storage/';
const guests = '^src/simulator/guests/';
const replication = '^src/simulator/replication/';
const migration = '^src/simulator/migration/';
const ha = '^src/simulator/ha/';
/** `src/simulator/*.ts`, the start scenarios and whole runs: they put the rooms together. */
const cluster = '^src/simulator/([^/]+\\.ts|scenarios/|experiments/)';
const story = '^src/simulator/story/';
const simulator = '^src/simulator/';
const availability = '^src/availability/';
/** The list of languages, which every part may import. */
const languages = '^src/availability/notation/language\\.ts$';
const shell = '^src/shell/';
const course = '^src/course/';
const labs = '^labs/';
const widgets = '^src/widgets/';
/** Each group of widgets may import those before it. */
const WIDGET_GROUPS = ['ui', 'workbench', 'study', 'explorables', 'activities'];
const group = (/** @type {string} */ name) => `${widgets}${name}/`;
const compat = '^src/compat/';
/** The files that released labs and drills import. They may re-export from `src/compat/`. */
const releasedPaths =
  '^src/course/(demo/(\\w+-checks|checks|screenplay)|lab/(lab|question)|drill/(drill|goals|harms|tickets))\\.ts$';
/** Reads links of released versions through their migration in `src/compat/`. */
const clusterLink = '^src/widgets/activities/my-cluster/share-link\\.ts$';
const presenter = '^src/presenter/';
const site = '^src/site/';
const texts = '^content/i18n/';
const packages = 'node_modules/|^[a-z@]';

const belowWidgets = [course, labs, shell, simulator, availability, texts];

/**
 * Part → what it may import besides itself. `src/compat/` is not listed: it may import anything.
 * @type {{ name: string, from: string, except?: string | string[], to: string[] }[]}
 */
const LAYERS = [
  { name: 'kernel', from: kernel, to: [] },
  { name: 'hardware', from: hardware, to: [kernel] },
  { name: 'os', from: os, to: [kernel, hardware] },
  { name: 'zfs', from: zfs, to: [kernel, hardware, os] },
  { name: 'quorum', from: quorum, to: [kernel, hardware, os] },
  { name: 'pmxcfs', from: pmxcfs, to: [kernel, hardware, os, quorum] },
  { name: 'ceph', from: ceph, to: [kernel, hardware, os, quorum, pmxcfs] },
  { name: 'tasks', from: tasks, to: [kernel, hardware, os, quorum, pmxcfs] },
  { name: 'storage', from: storage, to: [kernel, hardware, os, zfs, quorum, pmxcfs, ceph, tasks] },
  { name: 'guests', from: guests, to: [kernel, hardware, os, zfs, quorum, pmxcfs, tasks, storage] },
  {
    name: 'replication',
    from: replication,
    to: [kernel, hardware, os, zfs, quorum, pmxcfs, tasks, storage, guests],
  },
  {
    name: 'migration',
    from: migration,
    to: [kernel, hardware, os, zfs, quorum, pmxcfs, tasks, storage, guests, replication],
  },
  {
    name: 'ha',
    from: ha,
    to: [kernel, hardware, os, zfs, quorum, pmxcfs, tasks, storage, guests, replication, migration],
  },
  { name: 'cluster', from: cluster, to: [simulator] },
  { name: 'story', from: story, to: [simulator] },
  { name: 'availability', from: availability, to: [] },
  { name: 'shell', from: shell, to: [simulator] },
  { name: 'course', from: course, except: releasedPaths, to: [shell, simulator, availability] },
  { name: 'released-paths', from: releasedPaths, to: [compat, course, shell, simulator, availability] },
  { name: 'labs', from: labs, to: [texts, compat, course, shell, simulator, availability] },
  { name: 'widgets', from: widgets, except: WIDGET_GROUPS.map(group), to: belowWidgets },
  ...WIDGET_GROUPS.map((name, at) => ({
    name,
    from: group(name),
    except: clusterLink,
    to: [...WIDGET_GROUPS.slice(0, at).map(group), ...belowWidgets],
  })),
  { name: 'cluster-link', from: clusterLink, to: [compat, group('ui'), course] },
  { name: 'presenter', from: presenter, to: [widgets, course, labs, shell, simulator, availability, texts] },
  {
    name: 'site',
    from: site,
    to: [compat, presenter, widgets, course, labs, shell, simulator, availability, texts],
  },
];

/** The pure parts reach neither Node nor the browser's libraries. */
const PURE = [simulator, availability, shell, course];
const PURE_MAY_USE = ['zod', 're2js', 'pure-rand', 'ts-fsrs', 'yaml', 'fflate'];

const arrows = LAYERS.map(({ name, from, except, to }) => ({
  name: `arrow-up-from-${name}`,
  comment: `${name} may import only itself and what lies below it.`,
  severity: 'error',
  from: { path: from, ...(except && { pathNot: except }) },
  to: { path: '^(src|labs|content|tools|tests)/', pathNot: [from, ...to, languages] },
}));

/** @type {import('dependency-cruiser').IConfiguration} */
export default {
  forbidden: [
    ...arrows,
    {
      name: 'circle',
      comment: 'Files must not import each other in a circle.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'pure-parts-stay-pure',
      comment:
        'Simulator, shell, availability and course use no library that reaches the clock, the DOM or the network.',
      severity: 'error',
      from: { path: PURE },
      to: {
        path: packages,
        pathNot: ['^(src|labs|content|tools|tests)/', ...PURE_MAY_USE.map((name) => `node_modules/${name}/`)],
      },
    },
    {
      name: 'not-found',
      comment: 'Every import leads somewhere.',
      severity: 'error',
      from: {},
      to: { couldNotResolve: true, pathNot: '^(astro|virtual):' },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '\\.(css|json)$' },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['import', 'default'],
      extensions: ['.ts', '.tsx', '.mjs', '.js'],
    },
  },
};
