/**
 * Runs the collecting command on simulated clusters, and compares the report's predictions with real failures in
 * those clusters.
 */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { simulationOf } from '#course/start/simulation.ts';
import { defaultAssumptions } from '#my-cluster/assumptions.ts';
import { gapsOf } from '#my-cluster/report/gaps.ts';
import { runningGuests } from '#my-cluster/report/running.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { verdictOf } from '#my-cluster/report/verdict.ts';
import { importCluster } from '#my-cluster/resolve/resolve.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import type { ShellWorld } from '#shell/types.ts';
import { testSeed } from '../../seed.ts';
import {
  brokenDesign,
  collect,
  type Design,
  FAULTS,
  faultOf,
  play,
  SHAPES,
  startOf,
} from './broken-clusters.ts';
import { rowsOf } from './support.ts';

const SEED = testSeed(7);
const RUNS = Number(process.env.INSPECT_RUNS ?? 10);
const CUTS = 4;
/** The HA daemons work in rounds of ten seconds, whose phases differ between the two runs. */
const TOLERANCE_S = 30;
/** A replication takes a few seconds, and the failure comes a little after the output. */
const LOSS_TOLERANCE_S = 20;

const SOUND = (['dualNode', 'trio', 'cephOnLan'] as const).map(
  (shape): Design => ({ shape, vdevs: 'mirror sda sdb', extras: [], faults: [], seed: SEED }),
);

function reportOf(text: string) {
  const read = importCluster(text);
  if (!read.ok) return undefined;
  const cluster = { inventory: read.inventory, assumptions: defaultAssumptions(read.inventory) };
  const rows = rowsOf(cluster);
  const [risks, gaps] = [risksOf(cluster, rows), gapsOf(cluster, rows)];
  const assumed = assumedSentences((key) => key.replace('assumed.', ''), cluster);
  return { ...cluster, rows, risks, gaps, assumed, verdict: verdictOf(risks, gaps) };
}

type Report = NonNullable<ReturnType<typeof reportOf>>;

/** Lists the predictions that differ from the source cluster's behaviour. "Cannot tell" is never wrong. */
function errorsOf(
  { rows, inventory, assumed }: Report,
  base: ShellWorld,
  played: Map<string, ReturnType<typeof play>>,
) {
  const running = new Set(runningGuests(inventory).map(({ id }) => id));
  return rows.flatMap(({ failure, impact, guests }) => {
    const fault = faultOf(base, failure);
    if (!fault) return failure.isAssumed ? [] : [`${failure.id} does not exist`];
    const truth = played.get(JSON.stringify(fault)) ?? play(base, fault);
    played.set(JSON.stringify(fault), truth);
    const errors = [
      impact.quorum !== 'unknown' && impact.quorum !== truth.quorum && `quorum ${impact.quorum}`,
      ...impact.pools.map(({ state }) => state !== 'UNKNOWN' && state !== truth.pool && `pool ${state}`),
      ...truth.guests.map((real) => {
        const outcome = guests.find(({ id }) => id === real.id)?.outcome;
        if (outcome ? outcome.kind === 'unknown' : !running.has(real.id)) return false;
        const fate = !outcome || outcome.kind === 'paused' ? 'runs' : outcome.kind;
        const downtimeS = outcome && outcome.kind !== 'down' ? (outcome.downtimeS ?? 0) : 0;
        const isTimeRight =
          fate === 'down' ||
          assumed.includes('master') ||
          Math.abs(downtimeS - real.downtimeS) <= TOLERANCE_S;
        const isRestartRight =
          outcome?.kind !== 'back' ||
          (real.lossS <= (outcome.lossS ?? real.lossS) + LOSS_TOLERANCE_S &&
            (outcome.node === real.node || assumed.includes('haWorks')));
        const isRight = fate === real.fate && isTimeRight && isRestartRight;
        return !isRight && `${JSON.stringify(outcome)} but ${JSON.stringify(real)}`;
      }),
    ];
    return errors.flatMap((error) => (error ? [`${failure.id}: ${error}`] : []));
  });
}

function needsRisk({ impact, guests }: Row): boolean {
  return (
    impact.quorum === 'lost' ||
    guests.some(({ outcome }) => outcome.kind === 'down' || (outcome.kind === 'back' && outcome.isStale))
  );
}

/** The listed assumptions that do not hold for the source cluster. */
function falseAssumptions({ assumed, assumptions, inventory }: Report, { shape, faults }: Design): string[] {
  const { nodes, topology } = SHAPES[shape];
  const untrue = [
    ...faults.flatMap((name) => FAULTS[name].breaks),
    ...(assumptions.links === 2 ? [] : ['links']),
    ...(inventory.nodes.some(({ isAssumed }) => isAssumed) || inventory.nodes.length !== nodes
      ? ['nodes']
      : []),
    topology === 'qdevice' ? 'noQdevice' : 'qdevice',
    ...(shape === 'ceph' ? ['storageOnLan', 'storageStays'] : []),
    ...(shape === 'cephOnLan' ? ['storageStays'] : []),
    'sharedLan',
    'poolMirror',
  ];
  return assumed.filter((key) => untrue.includes(key));
}

async function withoutSections(text: string, seed: number): Promise<string> {
  const sections = text.split(/^(?=root@\S+:~# )/m);
  const [keeps = []] = await fc.sample(
    fc.noBias(fc.array(fc.nat(99), { minLength: sections.length, maxLength: sections.length })),
    { seed, numRuns: 1 },
  );
  const percent = [8, 20, 40, 65][seed % CUTS] ?? 0;
  return sections.filter((_, at) => (keeps[at] ?? 0) >= percent).join('');
}

it.each([...SOUND, ...(await fc.sample(fc.noBias(brokenDesign), { seed: SEED, numRuns: RUNS }))])(
  'predicts the behaviour of the source cluster: $shape, $faults, seed $seed',
  async (design) => {
    const { world: base } = simulationOf(startOf(design));
    const text = collect(base);
    const whole = reportOf(text);
    if (!whole) throw new Error(`The output was refused:\n${text}`);
    const played = new Map<string, ReturnType<typeof play>>();
    expect(errorsOf(whole, base, played)).toEqual([]);
    const explained = new Set(whole.risks.flatMap(({ rows }) => rows));
    expect(whole.rows.filter((row) => needsRisk(row) && !explained.has(row.failure.id))).toEqual([]);
    expect(
      whole.rows.flatMap(({ guests }) => guests).filter(({ outcome }) => outcome.kind === 'unknown'),
    ).toEqual([]);
    if (!design.faults.includes('nodeOff')) expect(whole.gaps).toEqual([]);
    if (design.faults.length === 0) expect(whole.verdict, JSON.stringify(whole.risks)).toBe('ok');

    for (let cut = 0; cut < CUTS; cut++) {
      const shorter = await withoutSections(text, design.seed + cut);
      const part = reportOf(shorter);
      if (!part) continue;
      const label = `without ${text.match(/^root@.*/gm)?.filter((prompt) => !shorter.includes(`${prompt}\n`))}`;
      if (whole.verdict !== 'ok') expect(part.verdict, label).not.toBe('ok');
      if (falseAssumptions(part, design).length === 0)
        expect(errorsOf(part, base, played), label).toEqual([]);
    }
  },
);
