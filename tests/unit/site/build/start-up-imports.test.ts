import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { readWidgets } from '#site/build/declarations.ts';
import { reachable } from '#site/build/graph.ts';

/** A static import or re-export of one of the project's modules, unless it names only types. */
const STATIC_IMPORT = /^(?:import|export)(?! type )(?:[^;'=]* from)? '([.#][^']+\.tsx?)';/gm;

function importsOf(path: string): readonly string[] {
  const matches = [...readFileSync(path, 'utf8').matchAll(STATIC_IMPORT)];
  return matches.map(([, target = '']) =>
    target.startsWith('#') ? target.replace('#', 'src/') : posix.join(posix.dirname(path), target),
  );
}

/** The imports by which the entry points first reach a module that matches. */
function importsInto(pattern: RegExp, entryPoints: readonly string[]): readonly string[] {
  const modules = reachable(entryPoints, (path) => (pattern.test(path) ? [] : importsOf(path)));
  return [...modules]
    .filter((path) => !pattern.test(path))
    .flatMap((path) => importsOf(path).flatMap((to) => (pattern.test(to) ? [`${path} -> ${to}`] : [])));
}

/** The three exceptions find a World's Ceph cluster and forward to the rules. */
const CEPH_RULES = /simulator\/ceph\/(?!(?:config|on-demand|subsystem)\.ts)/;
const TRANSFER_STEPS = /simulator\/(?:migration|replication)\/steps\.ts|zfs\/stream\/(?:send|receive)\.ts/;

/** The modules that a widget declares for its start, and for one of its `lazy` groups. */
function declaredBy(tag: string, group?: string): readonly string[] {
  const { component, preloads, lazy } = readWidgets().find((widget) => widget.tag === tag);
  return [component, ...preloads, ...(group ? lazy[group] : [])];
}

const TERMINAL = declaredBy('Terminal');
const LAB = declaredBy('ClusterLab');
const CLICKED_LAB = declaredBy('ClusterLab', 'click');
const LANDING_PAGE = declaredBy('LandingCluster', 'simulator');
const QM = ['src/shell/programs/families/vms.ts'];

test.each(Object.entries({ TERMINAL, LAB, CLICKED_LAB, LANDING_PAGE, QM }))(
  "the scripts of %s contain none of Ceph's rules",
  (_, entryPoints) => expect(importsInto(CEPH_RULES, entryPoints)).toEqual([]),
);

test.each(Object.entries({ TERMINAL, CLICKED_LAB, QM }))(
  'the scripts of %s contain no steps of replication or migration',
  (_, entryPoints) => expect(importsInto(TRANSFER_STEPS, entryPoints)).toEqual([]),
);

test.each(['simulator/cluster.ts', 'simulator/scenario.ts', 'shell/simulation.ts'])(
  '%s brings all rules, because its callers cannot wait for a download',
  (path) => expect(reachable([`src/${path}`], importsOf)).toContain('src/simulator/all-rules.ts'),
);

test.each(['src/widgets/worker.ts', 'tools/build/jobs.ts'])(
  '%s runs outside a page, and so does not load the entry module of widgets',
  (path) => expect(importsInto(/widgets\/authoring\.ts/, [path])).toEqual([]),
);

test('the figures on quorum load only the rules that count votes', () => {
  const modules = [...reachable(['src/widgets/figures/quorum/QuorumFigures.tsx'], importsOf)];
  expect(modules.filter((path) => /simulator\/(?!quorum\/)/.test(path))).toEqual([]);
});
