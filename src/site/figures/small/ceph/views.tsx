/** Where Ceph stores a write, and how many nodes it can lose. */
import {
  type CephEvent,
  cephAfter,
  hostsOf,
  POOL_SIZE,
} from '../../../../course/models/architecture/ceph-model.ts';
import { durationText } from '../../../../i18n/duration.ts';
import { Status } from '../../../../widgets/ui/drawings/StatusIcon.tsx';
import { ClusterSketch, SketchDisk, type SketchNode, shopGuest } from '../cluster/ClusterSketch.tsx';
import { isReplicated, REPLICATION_MINUTES } from '../failover/orders.ts';
import { type FigureState, SmallFigure } from '../SmallFigure.tsx';
import type { ViewProps, Views } from '../view.ts';
import './ceph-figure.css';
import { cephTexts } from './texts.ts';

const LAYOUT = { nodes: 3, osdsPerNode: 1, minSize: 2 };
const HOME = 'PMX1';
/** When the order arrives, in seconds since a replication run. */
const ORDER_S = 60;

/** The shop's own node keeps running, so that only the number of copies changes. */
const FAILURES = {
  none: [],
  one: ['PMX3', 'grace'],
  two: ['PMX3', 'grace', 'PMX2', 'grace'],
} as const satisfies Record<string, readonly CephEvent[]>;

/** The nodes of each architecture, and whether they hold an order at the moment when it is acknowledged. */
function holdersOf(architecture: 'dual-node' | 'ceph') {
  if (architecture === 'dual-node')
    return hostsOf(2).map((name) => ({ name, hasOrder: name === HOME || isReplicated(ORDER_S, ORDER_S) }));
  const osds = cephAfter(LAYOUT, []).groups[0]?.osds ?? [];
  return hostsOf(LAYOUT.nodes).map((name) => ({ name, hasOrder: osds.some(({ host }) => host === name) }));
}

function Write({ lang }: ViewProps) {
  const text = cephTexts(lang);
  const states = (['dual-node', 'ceph'] as const).map((architecture): FigureState => {
    const holders = holdersOf(architecture);
    const nodes = holders.map(
      ({ name, hasOrder }): SketchNode => ({
        name,
        guests: name === HOME ? [shopGuest(lang)] : [],
        content: (
          <SketchDisk kind={hasOrder ? 'data' : 'none'}>{text(hasOrder ? 'order' : 'missing')}</SketchDisk>
        ),
      }),
    );
    const count = holders.filter(({ hasOrder }) => hasOrder).length;
    const link =
      architecture === 'ceph'
        ? { label: text('atOnce') }
        : ({ label: text('later'), arrow: 'right' } as const);
    return {
      label: text(`write.${architecture}.label`),
      picture: (
        <div class="ceph-figure ceph-write">
          <p>
            <Status tone="healthy">{text('confirmed')}</Status>
          </p>
          <ClusterSketch lang={lang} nodes={nodes} links={[link]} />
        </div>
      ),
      result: text.plural('write.result', count),
      caption: text(`write.${architecture}`, { interval: durationText(REPLICATION_MINUTES * 60) }),
    };
  });
  return <SmallFigure id="ceph-write" title={text('write.title')} states={states} />;
}

function Failure({ lang }: ViewProps) {
  const text = cephTexts(lang);
  const states = (['none', 'one', 'two'] as const).map((state): FigureState => {
    const { copies, failed, io } = cephAfter(LAYOUT, FAILURES[state]);
    const values = { copies, size: POOL_SIZE, minimum: LAYOUT.minSize };
    const flowingTone = copies < POOL_SIZE ? 'degraded' : 'healthy';
    const stopped = { ...shopGuest(lang), tone: 'blocked', note: text('stopped') } as const;
    const nodes = hostsOf(LAYOUT.nodes).map(
      (name, at): SketchNode => ({
        name,
        power: failed.includes(name) ? 'failed' : 'on',
        guests: name === HOME ? [io === 'flows' ? shopGuest(lang) : stopped] : [],
        content: (
          <SketchDisk tone={failed.includes(name) ? 'unknown' : undefined}>
            {text('copy', { number: at + 1 })}
          </SketchDisk>
        ),
      }),
    );
    return {
      label: text(`failure.${state}.label`),
      picture: (
        <div class="ceph-figure">
          <p>
            <Status tone={io === 'flows' ? flowingTone : 'blocked'}>{text('copies', values)}</Status>
          </p>
          <ClusterSketch lang={lang} nodes={nodes} links={[{ label: 'Ceph' }]} />
        </div>
      ),
      result: text(`failure.${state}.result`, values),
      caption: text(`failure.${state}`, values),
    };
  });
  return <SmallFigure id="ceph-failure" title={text('failure.title')} states={states} />;
}

export const VIEWS: Views = { write: Write, failure: Failure };
