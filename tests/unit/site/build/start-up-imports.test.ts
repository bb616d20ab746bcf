import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { reachable } from '../../../../src/site/build/chunk-rules.ts';
import { CLICK_RUNTIME, LAB_RUNTIME, WORKBENCH_RUNTIME } from '../../../../src/site/build/chunks.ts';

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

const TERMINAL = ['src/widgets/workbench/FreeWorkbench.tsx', ...WORKBENCH_RUNTIME];
const LAB = ['src/widgets/activities/lab/Lab.tsx', ...LAB_RUNTIME, ...WORKBENCH_RUNTIME];
const BUILD_A_CLUSTER = [...LAB, ...CLICK_RUNTIME];
const LANDING_PAGE = [
  'src/simulator/experiments/dual-node.ts',
  'src/widgets/workbench/picture/model/index.ts',
];
const QM = ['src/shell/programs/families/vms.ts'];

test.each(Object.entries({ TERMINAL, LAB, BUILD_A_CLUSTER, LANDING_PAGE, QM }))(
  "the scripts of %s contain none of Ceph's rules",
  (_, entryPoints) => expect(importsInto(CEPH_RULES, entryPoints)).toEqual([]),
);

test.each(Object.entries({ TERMINAL, BUILD_A_CLUSTER, QM }))(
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
