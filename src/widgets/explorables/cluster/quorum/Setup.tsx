/** The quorum explorer's controls for the cluster configuration: its size, the QDevice, HA and each node's votes. */
import { Checkbox, SelectInput, Slider } from '../../../authoring.ts';
import { nodeName, upTo, withNodeCount } from './model.ts';
import type { View } from './parts.tsx';
import { NODES_MAX, type Settings, VOTES_MAX } from './settings.ts';

interface Props {
  readonly view: View;
  load(settings: Settings): void;
}

function Votes({ view: { text, settings, change } }: Pick<Props, 'view'>) {
  const options = upTo(VOTES_MAX).map((value) => ({ value, label: text.plural('votes', value) }));
  return (
    <div class="qx-votes">
      {settings.votes.map((votes, at) => (
        <div key={at}>
          <span aria-hidden="true">{nodeName(at + 1)}</span>
          <SelectInput
            aria-label={text('votes.label', { name: nodeName(at + 1) })}
            options={options}
            value={votes}
            onChange={(count) => change({ votes: settings.votes.with(at, count) })}
          />
        </div>
      ))}
    </div>
  );
}

export function Setup({ view, load }: Props) {
  const { text, settings, outcome, change } = view;
  const count = settings.votes.length;
  return (
    <>
      <div class="qx-setup">
        <Slider
          label={text('nodes')}
          value={count}
          valueText={String(count)}
          range={{ min: 1, max: NODES_MAX }}
          onChange={(nodes) => load(withNodeCount(settings, nodes))}
        />
        <Checkbox
          label={count === 1 ? text('device.needsTwo') : 'QDevice'}
          disabled={count === 1}
          value={settings.device !== 'none'}
          onChange={(isOn) => change({ device: isOn ? 'on' : 'none', unlinked: [] })}
        />
        <Checkbox label={text('ha')} value={settings.hasHa} onChange={(hasHa) => change({ hasHa })} />
        <b class="qx-rule">
          {text('rule', {
            quorum: outcome.quorum,
            expected: outcome.expected,
            spare: outcome.expected - outcome.quorum,
          })}
        </b>
      </div>
      <Votes view={view} />
    </>
  );
}
