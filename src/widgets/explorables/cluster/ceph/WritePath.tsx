/** Follows one write from the VM to three OSDs and back. */

import { groupOfObject } from '#course/models/architecture/ceph-model.ts';
import { Checkbox, LinkedFrame, Slider, Stepper, useLang, useLinkedSettings } from '../../../authoring.ts';
import { Arrows } from './Arrows.tsx';
import { Client } from './Client.tsx';
import { writeAnswerOf } from './guess.ts';
import { groupName, Nodes } from './Nodes.tsx';
import { COPIES_STORED_BY_STEP, codecFor, OBJECT_COUNT, STEPS, stateOf, TOPICS } from './settings.ts';
import { cephTexts } from './texts.ts';

/**
 * The network hop to highlight at each step: between the VM and the primary OSD (`client`), or between the primary
 * and the `replicas`.
 */
const LEGS = [undefined, 'client', 'replicas', 'replicas', 'client'] as const;

export function WritePath() {
  const text = cephTexts(useLang());
  const linked = useLinkedSettings(codecFor('write'));
  const { settings } = linked;
  const { nodes, object, step } = settings;
  const state = stateOf('write', settings);
  const group = state.groups[groupOfObject(object)];
  if (!group) throw new RangeError(`Object ${object} has no placement group.`);
  const [primary = '', first = '', second = ''] = group.acting.map((id) => `osd.${id}`);
  const name = STEPS[step] ?? 'locate';
  const isDone = name === 'acknowledge';
  return (
    <LinkedFrame
      linked={linked}
      text={(key) => text(key === 'noScript' ? key : `write.${key}`)}
      stageClass="widget-stack widget-pinned"
      summary={text(`say.${name}`, { object, group: groupName(group), primary, first, second })}
      guess={{
        options: { 1: text('guess.one'), 2: text('guess.two'), 3: text('guess.three') },
        outcome: writeAnswerOf(settings),
      }}
      more={
        <div class="cx-placement">
          <Slider
            label={text('object')}
            {...linked.field('object')}
            valueText={`${object}`}
            range={{ min: 1, max: OBJECT_COUNT }}
          />
          <Checkbox
            label={text('fourth')}
            value={nodes === 4}
            onChange={(isOn) => linked.update({ nodes: isOn ? 4 : 3 })}
          />
        </div>
      }
    >
      <Stepper
        labels={STEPS.map((one) => text(`step.${one}`))}
        at={step}
        onChange={(at) => linked.update({ step: at })}
      />
      <div class="drawing widget-stack cx-body">
        <div class="cx-drawing">
          <Arrows
            nodes={nodes}
            positions={group.acting.map((id) => Math.floor(id / TOPICS.write.osdsPerNode))}
            leg={LEGS[step]}
            isReply={step >= STEPS.indexOf('confirm')}
          >
            <Client tone={isDone ? 'healthy' : 'degraded'}>
              {text(isDone ? 'guest.saved' : 'guest.waiting')}
            </Client>
          </Arrows>
          <Nodes
            text={text}
            nodes={nodes}
            state={state}
            write={{ group, stored: group.acting.slice(0, COPIES_STORED_BY_STEP[step]) }}
          />
        </div>
        <div class="widget-stack cx-side">
          <p class="cx-chain">
            <b>{text('chain.object', { object })}</b>
            <span>↓ Hash</span>
            <b>{text('chain.group', { group: groupName(group) })}</b>
            <span>↓ CRUSH</span>
            <b>{[primary, first, second].join(', ')}</b>
          </p>
        </div>
      </div>
    </LinkedFrame>
  );
}
