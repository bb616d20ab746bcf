/**
 * Lets the reader fail Ceph hosts and OSDs, and shows the three limits that decide whether the cluster keeps working:
 * Corosync quorum, monitor quorum and `min_size`.
 */

import {
  type CephEvent,
  type CephState,
  GRACE_SECONDS,
  hostsOf,
  majorityOf,
  OUT_SECONDS,
  POOL_SIZE,
} from '#course/models/architecture/ceph-model.ts';
import {
  Button,
  Checkbox,
  CountMeter,
  LinkedFrame,
  Presets,
  Status,
  useLang,
  useLinkedSettings,
  Wires,
} from '../../../authoring.ts';
import { Client } from './Client.tsx';
import { failureAnswerOf } from './guess.ts';
import { Nodes } from './Nodes.tsx';
import { codecFor, EXAMPLES, stateOf, withEvent } from './settings.ts';
import { type CephTexts, cephTexts, describeState } from './texts.ts';

const IO_TONES = { flows: 'healthy', pauses: 'degraded', blocked: 'blocked' } as const;

interface MeterProps {
  readonly text: CephTexts;
  readonly name: 'votes' | 'monitors' | 'copies';
  readonly count: number;
  readonly total: number;
  readonly needed: number;
}

function Meter({ text, name, count, total, needed }: MeterProps) {
  const tone = count < total ? 'degraded' : 'healthy';
  return (
    <p class="draw-panel cx-meter" data-tone={count < needed ? 'blocked' : tone}>
      <Status>{text(name)}</Status>
      <span>{text('count', { count, total, needed })}</span>
      <CountMeter count={count} total={total} needed={needed} />
    </p>
  );
}

/** The storage network: a line down from the VM, a bus, and a line into each node. */
function Network({ nodes, state }: { readonly nodes: number; readonly state: CephState }) {
  const x = (at: number) => (100 * (at + 0.5)) / nodes;
  const wires = [
    { path: 'M50 0V50', isDown: state.io !== 'flows' },
    { path: `M${x(0)} 50H${x(nodes - 1)}` },
    ...hostsOf(nodes).map((host, at) => ({ path: `M${x(at)} 50V100`, isDown: state.failed.includes(host) })),
  ];
  return (
    <div class="cx-network">
      <Wires wires={wires} />
    </div>
  );
}

export function FailureTest() {
  const text = cephTexts(useLang());
  const linked = useLinkedSettings(codecFor('failure'));
  const { settings } = linked;
  const { nodes, minSize } = settings;
  const state = stateOf('failure', settings);
  const monitors = state.cluster.monitors.length;
  const apply = (event: CephEvent) => linked.change(withEvent(settings, event));
  const byState = [...Map.groupBy(state.groups, (group) => group.state)];
  return (
    <LinkedFrame
      linked={linked}
      text={(name) => text(name === 'noScript' ? name : `failure.${name}`)}
      stageClass="widget-stack widget-pinned"
      summary={describeState(text, settings, state)}
      guess={{
        options: { works: text('guess.works'), reads: text('guess.reads'), stops: text('guess.stops') },
        outcome: failureAnswerOf(settings),
      }}
      more={
        <div class="cx-examples">
          <Presets linked={linked} presets={EXAMPLES} label={(name) => text(`example.${name}`)} />
          <Checkbox
            label={text('minSize')}
            value={minSize === 1}
            onChange={(isOn) => linked.update({ minSize: isOn ? 1 : 2 })}
          />
        </div>
      }
    >
      <div class="drawing widget-stack cx-body">
        <div class="cx-drawing">
          <Client tone={IO_TONES[state.io]}>{text(`io.${state.io}`)}</Client>
          <Network nodes={nodes} state={state} />
          <Nodes text={text} nodes={nodes} state={state} toggle={apply} />
          <p class="cx-states">
            {state.cluster.quorum.length === 0
              ? text('noStatus')
              : byState.map(([name, groups]) => (
                  <span key={name}>
                    {text.plural('groupCount', groups.length)} {name}
                  </span>
                ))}
          </p>
        </div>
        <div class="widget-stack cx-side">
          <Meter
            text={text}
            name="votes"
            count={state.runningNodes}
            total={nodes}
            needed={majorityOf(nodes)}
          />
          <Meter
            text={text}
            name="monitors"
            count={state.runningMonitors}
            total={monitors}
            needed={majorityOf(monitors)}
          />
          <Meter text={text} name="copies" count={state.copies} total={POOL_SIZE} needed={minSize} />
          <div class="button-row cx-actions">
            <Button onClick={() => apply('grace')}>{text('grace', { seconds: GRACE_SECONDS })}</Button>
            <Button onClick={() => apply('wait')}>{text('wait', { minutes: OUT_SECONDS / 60 })}</Button>
          </div>
        </div>
      </div>
    </LinkedFrame>
  );
}
