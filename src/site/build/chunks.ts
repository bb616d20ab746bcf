/**
 * Groups client modules that are always downloaded together. Left alone, the bundler makes one chunk for each set of
 * importers: over a hundred small files for a terminal, which compress badly and queue up on the network.
 */
import { existsSync, realpathSync } from 'node:fs';

interface ModuleInfo {
  readonly isEntry: boolean;
  readonly importedIds: readonly string[];
  readonly importers: readonly string[];
}

interface ModuleGraph {
  getModuleInfo(id: string): ModuleInfo | null;
}

/** Modules that a workbench imports lazily but always needs. */
export const WORKBENCH_RUNTIME = [
  'src/widgets/workbench/scene/cluster-scene.ts',
  'src/shell/lineeditor/completion.ts',
  'src/widgets/workbench/picture/model/index.ts',
  'src/widgets/workbench/timeline/story-view.ts',
];

/** Modules that a lab imports lazily but always needs, besides its own exercise. */
export const LAB_RUNTIME = ['src/widgets/activities/lab/guide-parts.ts'];

/** The same for the live demo. */
export const DEMO_RUNTIME = [
  'src/widgets/activities/demo/demo-playback.ts',
  'src/widgets/workbench/exercises.ts',
  'src/widgets/workbench/picture/PoolPicture.tsx',
];

const BROWSER_VIEW = 'src/widgets/workbench/browser-view/index.ts';
/** Further modules that a lab needs in Click mode. */
export const CLICK_RUNTIME = [BROWSER_VIEW, 'src/widgets/activities/lab/click/ClickMode.tsx'];

const PAGE = 'src/site/client/page.ts';
const WORKBENCH = 'src/widgets/workbench/Workbench.tsx';
const SCENES = 'src/widgets/workbench/scene/page-scenes.ts';
const PICTURE = 'src/widgets/workbench/picture/ClusterPicture.tsx';
/** Modules that the landing page needs after a click. */
const SIMULATOR = [
  'src/simulator/experiments/dual-node.ts',
  'src/simulator/scenario.ts',
  'src/widgets/workbench/picture/model/index.ts',
];

/** Too small to be worth a request each. */
const WIDGET_BASICS = [
  'ui/frame/ErrorBoundary.tsx',
  'ui/frame/observable-list.ts',
  'ui/frame/page-path.ts',
  'ui/frame/useModule.ts',
  'workbench/inbox.ts',
  'workbench/input-mode.ts',
  'workbench/scene/page-clock.ts',
].map((path) => `src/widgets/${path}`);
const SIMULATOR_BASICS = ['kernel/not-loaded', 'kernel/memoize', 'kernel/run-sync', 'hardware/disk-name'].map(
  (name) => `src/simulator/${name}.ts`,
);
/** Nearly every widget uses several of these. */
const WIDGET_FRAME = [
  'browser/data-saver.ts',
  'controls/Button.tsx',
  'controls/Menu.tsx',
  'frame/CopyButton.tsx',
  'frame/CopyLink.tsx',
  'frame/saved-part.ts',
  'frame/useScrollStop.ts',
  'frame/ContinueHere.tsx',
  'record/ownership.ts',
  'record/useRecord.ts',
  'text/InlineMarkdown.tsx',
].map((path) => `src/widgets/ui/${path}`);
const NUMBER_FORMAT = 'src/availability/notation/format-number.ts';
/** Modules shared by labs, drills, the demo and the exam. */
const EXERCISES = [
  'src/course/exercise/facts/power-cut.ts',
  'src/course/exercise/progress.ts',
  'src/course/script/target.ts',
  'src/widgets/workbench/exercises.ts',
  'src/widgets/workbench/scene/script-target.ts',
];
/** Modules shared by the demo and a deck's controls. */
const DEMO_BASICS = ['model', 'texts', 'demo-input-mode', 'page-plan', 'page-playbacks'].map(
  (name) => `src/widgets/activities/demo/${name}.ts`,
);
/**
 * The icons of the workbench and the labs. The import graph cannot show them, because all icons go through the
 * package's index.
 */
const ICONS =
  `arrow-down-to-line arrow-left arrow-up-to-line check chevron-down circle clock ellipsis hard-drive hourglass
  chevron-up maximize-2 minimize-2
  network pause play power rotate-ccw skip-forward square square-check trash triangle-exclamation-point undo-2 unplug x`
    .split(/\s+/)
    .map((name) => `node_modules/lucide-preact/dist/esm/icons/${name}.mjs`);
/** Modules that widgets need to hand a cluster to a workbench, or to run a task. */
const STARTS = [
  'src/course/start/start.ts',
  'src/course/base/task.ts',
  'src/shell/lineeditor/paste-problems.ts',
  'src/widgets/workbench/scene/notice.ts',
  'src/widgets/workbench/scene/task-runner.ts',
  'src/widgets/workbench/scene/zfs-sandbox-link.ts',
];
const SCHEMAS = 'node_modules/zod/mini/index.js';
const SAVED_RUNS = ['src/course/run/saved-run.ts', 'src/shell/session/inputs.ts'];
const SHELL_WORDS = ['lexer', 'braces', 'fields', 'patterns'].map((name) => `src/shell/language/${name}.ts`);
const ZFS_BASICS = [
  'features',
  'space/fragmentation',
  'space/metaslab-search',
  'space/pool-space',
  'dataset-properties',
  'texts/nicenum',
].map((name) => `src/simulator/zfs/${name}.ts`);

const SMALL_MODELS = ['kernel/random', 'os/files/content', 'os/files/paths', 'zfs/vdev/survival'].map(
  (name) => `src/simulator/${name}.ts`,
);
const SMALL_RULES = [
  'ha/leftover-locks',
  'hardware/ipv4',
  'hardware/path-cuts',
  'hardware/reachability',
  'migration/memory',
  'quorum/qnetd-algorithms',
  'quorum/vote-settings',
  'quorum/votequorum',
  'replication/calendar',
].map((name) => `src/simulator/${name}.ts`);
/** Widgets that use a part of the simulator without running it. */
const CEPH_EXPLORER = 'src/widgets/explorables/cluster/ceph/CephExplorer.tsx';
const REMOVE_CHECK = 'src/widgets/explorables/zfs/remove-check/RemoveCheck.tsx';
const DECK_BUILDER = 'src/presenter/builder/Builder.tsx';

const LAB = 'src/widgets/activities/lab/Lab.tsx';
const PAPER_LAB = 'src/widgets/activities/lab/PaperLab.tsx';
const CLICK_PATHS = [
  'src/course/web-interface/path.ts',
  'src/course/web-interface/run.ts',
  'src/widgets/workbench/click-path/describe.ts',
];

const families = (...names: string[]): string[] =>
  names.map((name) => `src/shell/programs/families/${name}.ts`);

interface Layer {
  readonly name: string;
  /** The layer may take what these modules import statically. */
  readonly roots: readonly string[];
  /**
   * The layer takes a module only if every island or script that uses it also imports one of these, so that no small
   * widget grows.
   */
  readonly onlyWith?: readonly string[] | undefined;
  /** The layer takes only modules that at least two of its roots import. */
  readonly isShared?: boolean;
  /** The layer takes only modules whose path matches. */
  readonly within?: RegExp;
}

/** A module goes to the first layer that takes it. */
const LAYERS: readonly Layer[] = [
  { name: 'page-base', roots: [PAGE, 'src/i18n/duration.ts', ...WIDGET_BASICS, ...SIMULATOR_BASICS] },
  {
    name: 'widget-frame',
    roots: [...WIDGET_FRAME, NUMBER_FORMAT, 'src/widgets/activities/lab/saved-work.ts'],
  },
  { name: 'icons', roots: ICONS },
  { name: 'zfs-basics', roots: ZFS_BASICS },
  { name: 'starts', roots: STARTS },
  {
    name: 'simulator',
    roots: SIMULATOR,
    onlyWith: [],
  },
  { name: 'small-models', roots: SMALL_MODELS },
  { name: 'small-rules', roots: SMALL_RULES },
  { name: 'ceph-rules', roots: SIMULATOR, onlyWith: [CEPH_EXPLORER] },
  { name: 'pool-rules', roots: SIMULATOR, onlyWith: [REMOVE_CHECK, DECK_BUILDER] },
  { name: 'help', roots: ['src/course/exercise/credit.ts', 'src/course/exercise/revision.ts'] },
  { name: 'schemas', roots: [SCHEMAS] },
  { name: 'saved-runs', roots: SAVED_RUNS },
  { name: 'shell-words', roots: SHELL_WORDS },
  { name: 'shell', roots: WORKBENCH_RUNTIME, onlyWith: [] },
  { name: 'picture-base', roots: [PICTURE, ...SIMULATOR], onlyWith: [PICTURE, SCENES] },
  {
    name: 'workbench-base',
    roots: [WORKBENCH, 'src/widgets/workbench/useExercise.ts'],
    onlyWith: [SCENES],
  },
  { name: 'exercises', roots: EXERCISES, onlyWith: [] },
  { name: 'demo-base', roots: DEMO_BASICS, within: /(course|activities|i18n)\/demo[/.]/ },
  { name: 'api', roots: [BROWSER_VIEW], within: /\/src\/(shell|simulator)\//, onlyWith: [] },
  { name: 'click-actions', roots: CLICK_RUNTIME, isShared: true, onlyWith: [] },
  { name: 'click-paths', roots: CLICK_PATHS, onlyWith: [] },
  { name: 'incidents', roots: ['src/widgets/activities/drill/load-incident.ts'], onlyWith: [] },
  { name: 'guide-frame', roots: LAB_RUNTIME, within: /(widgets|i18n)\/workbench(\/guide\/|\/texts|\.)/ },
  {
    name: 'answers',
    roots: ['src/widgets/ui/controls/reading-note.ts', 'src/course/quiz/grade.ts'],
  },
  {
    name: 'lab-base',
    roots: [LAB, PAPER_LAB, ...LAB_RUNTIME],
    isShared: true,
    within: /(activities|i18n)\/lab[/.]|exercise\/progress/,
  },
  { name: 'questions', roots: LAB_RUNTIME, within: /(course|study|i18n)\/quiz[/.]/ },
  {
    name: 'program-base',
    roots: families('core', 'system', 'zfs', 'disks', 'vms'),
    isShared: true,
    onlyWith: [],
  },
  { name: 'guest-base', roots: families('vms', 'containers', 'storage', 'ha'), isShared: true, onlyWith: [] },
];

/** @throws for a path that no longer exists, which would otherwise change the chunks unnoticed. */
export function moduleId(path: string): string {
  if (!existsSync(path))
    throw new Error(`src/site/integrations/chunks.ts names ${path}, which does not exist.`);
  return realpathSync(path).replaceAll('\\', '/');
}

export function reachable(
  roots: readonly string[],
  next: (id: string) => readonly string[] | undefined,
): Set<string> {
  const found = new Set(roots);
  for (const id of found) for (const other of next(id) ?? []) found.add(other);
  return found;
}

function chunkGroups() {
  const closures = new Map<string, Set<string>>();
  const page = moduleId(PAGE);
  const allLayers = LAYERS.map(({ roots, onlyWith, ...layer }) => ({
    ...layer,
    roots: roots.map(moduleId),
    onlyWith: onlyWith?.map(moduleId),
  }));

  function name(id: string, graph: ModuleGraph): string | undefined {
    const imports = (from: string, target: string) => {
      const closure = closures.get(from) ?? reachable([from], (one) => graph.getModuleInfo(one)?.importedIds);
      closures.set(from, closure);
      return closure.has(target);
    };
    const layers = allLayers.filter(
      ({ roots, isShared, within }) =>
        within?.test(id) !== false && roots.filter((root) => imports(root, id)).length >= (isShared ? 2 : 1),
    );
    if (layers.length === 0 || id === page) return undefined;
    const importers = reachable([id], (one) => graph.getModuleInfo(one)?.importers);
    const entries = [...importers].filter((one) => graph.getModuleInfo(one)?.isEntry);
    const takes = ({ onlyWith }: Layer) =>
      !onlyWith || entries.every((entry) => onlyWith.some((path) => imports(entry, path)));
    return layers.find(takes)?.name;
  }

  return { includeDependenciesRecursively: false, groups: [{ name, debugName: 'layers' }] };
}

/** A plugin, because Astro overrides `preserveEntrySignatures` in the configuration. */
export function chunksPlugin() {
  return {
    name: 'quorate-chunks',
    apply: 'build' as const,
    applyToEnvironment: ({ name }: { readonly name: string }) => name === 'client',
    options: (options: object) => ({ ...options, preserveEntrySignatures: 'allow-extension' as const }),
    outputOptions: (options: object) => ({ ...options, codeSplitting: chunkGroups() }),
  };
}
