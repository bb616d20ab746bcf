/**
 * Draws the quorum explorer's nodes, Corosync links and QDevice. They share one flat grid, so that a button keeps the
 * focus when the partitions change.
 */

import { Fragment } from 'preact';
import { QDeviceMark } from '../../../authoring.ts';
import { nodeName, withIdToggled } from './model.ts';
import { NodeCard } from './NodeCard.tsx';
import { LinkToggle, PowerToggle, type View, VoteCount } from './parts.tsx';

function Device({ view: { text, settings, outcome, change } }: { readonly view: View }) {
  const isOn = settings.device === 'on';
  return (
    <>
      <div class="qx-device" data-tone={isOn ? 'healthy' : 'failed'}>
        <QDeviceMark />
        <span>
          <b>QDevice</b>{' '}
          {isOn ? `${text.plural('votes', outcome.deviceVotes)}, ${outcome.algorithm}` : text('node.failed')}
        </span>
        <PowerToggle
          text={text}
          name="QDevice"
          isOn={isOn}
          onToggle={() => change({ device: isOn ? 'off' : 'on' })}
        />
      </div>
      {outcome.nodes.map(({ id }) => (
        <div
          key={id}
          class="qx-uplink"
          data-votes={Boolean(outcome.tallies.get(id)?.fromDevice)}
          style={{ '--at': id }}
        >
          <LinkToggle
            text={text}
            name={`${nodeName(id)} – QDevice`}
            isOn={!settings.unlinked.includes(id)}
            onToggle={() => change({ unlinked: withIdToggled(settings.unlinked, id) })}
          />
        </div>
      ))}
    </>
  );
}

export function Drawing({ view }: { readonly view: View }) {
  const { text, settings, outcome, change } = view;
  const count = outcome.nodes.length;
  return (
    <div class="drawing qx-drawing" data-topic={view.topic} style={{ '--nodes': count }}>
      {settings.device !== 'none' && <Device view={view} />}
      {outcome.nodes.map(({ id, tone }) => {
        const segmentEndingHere = outcome.segments.find(({ first, size }) => first + size - 1 === id);
        return (
          <Fragment key={id}>
            <NodeCard view={view} id={id} tone={tone} />
            {segmentEndingHere && <VoteCount view={view} segment={segmentEndingHere} />}
            {id < count && (
              <div class="qx-link" style={{ '--at': id, '--span': 2 }}>
                {id === 1 && <span class="qx-network">Corosync</span>}
                <LinkToggle
                  text={text}
                  name={`${nodeName(id)} – ${nodeName(id + 1)}`}
                  isOn={!settings.cuts.includes(id)}
                  onToggle={() => change({ cuts: withIdToggled(settings.cuts, id) })}
                />
              </div>
            )}
          </Fragment>
        );
      })}
    </div>
  );
}
