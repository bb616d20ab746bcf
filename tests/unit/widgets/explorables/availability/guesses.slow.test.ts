import { describe, expect, it } from 'vitest';
import { addInParallel } from '#course/models/block-diagram/edit.ts';
import { isWorking } from '#course/models/block-diagram/failure.ts';
import { splitLongest } from '#course/models/outage-timeline/edit.ts';
import { simulateYears } from '#course/three-architectures/years.ts';
import { faultResults } from '#site/worlds/fault-runs.ts';
import { bestDevice, DEVICES } from '#widgets/explorables/availability/block-diagram/BlockDiagram.tsx';
import { presetDiagrams } from '#widgets/explorables/availability/block-diagram/presets.ts';
import { blockDiagramTexts } from '#widgets/explorables/availability/block-diagram/texts.ts';
import { answerOf } from '#widgets/explorables/availability/failure-points/FailurePoints.tsx';
import { codecFor, withPartToggled } from '#widgets/explorables/availability/failure-points/settings.ts';
import {
  allowedDowntimeAnswer,
  rulerCodec,
} from '#widgets/explorables/availability/nines-ruler/NinesRuler.tsx';
import { trendAfterSplit } from '#widgets/explorables/availability/outage-timeline/OutageTimeline.tsx';
import { timelinePresets } from '#widgets/explorables/availability/outage-timeline/settings.ts';
import { summarise } from '#widgets/explorables/availability/thousand-years/model.ts';
import { requestOf, yearsCodec } from '#widgets/explorables/availability/thousand-years/settings.ts';
import { outageFreeYearsAnswer } from '#widgets/explorables/availability/thousand-years/Years.tsx';
import { NO_FAULT, presetOf } from '#widgets/explorables/availability/three-architectures/settings.ts';
import { fasterToRecover } from '#widgets/explorables/availability/three-architectures/ThreeArchitectures.tsx';

const text = blockDiagramTexts('en');
const diagrams = presetDiagrams(text);

describe('a guess has no outcome initially, and the right one after the action', () => {
  it('four nines allow 53 minutes', () => {
    const { opening } = rulerCodec('ruler', 'year');
    expect(allowedDowntimeAnswer(opening)).toBeUndefined();
    expect(allowedDowntimeAnswer({ ...opening, availability: 0.9999 })).toBe('minutes');
  });

  it('splitting an outage keeps the availability', () => {
    const { tight } = timelinePresets;
    expect(trendAfterSplit(tight, tight)).toBeUndefined();
    expect(trendAfterSplit(tight, splitLongest(tight))).toBe('same');
  });

  it('a second switch saves most, whichever device the reader tries', () => {
    const { chain } = diagrams;
    expect(bestDevice(chain, chain)).toBeUndefined();
    // A second guest saves more than any device, so the verdict would contradict the display.
    expect(bestDevice(chain, addInParallel(chain, chain.members[4].id))).toBeUndefined();
    DEVICES.forEach((device, at) => {
      expect(chain.members[at].name).toBe(text(`block.${device}`));
      expect(bestDevice(chain, addInParallel(chain, chain.members[at].id))).toBe('switch');
    });
  });

  it('the VM stays down while the QDevice runs on the failed node', () => {
    const { opening } = codecFor('stages');
    expect(answerOf('stages', opening)).toBeUndefined();
    expect(answerOf('stages', withPartToggled(opening, 'node1'))).toBe('staysDown');
    expect(answerOf('stages', withPartToggled({ ...opening, qdevice: 'external' }, 'node1'))).toBe(
      'takesOver',
    );
  });

  it('only the switch stops the finished dual node', () => {
    const { opening } = codecFor('dual-node');
    expect(answerOf('dual-node', opening)).toBeUndefined();
    expect(answerOf('dual-node', withPartToggled(opening, 'node1'))).toBeUndefined();
    expect(answerOf('dual-node', withPartToggled(opening, 'switch1'))).toBe('switch1');
  });

  it('both clusters are back at about the same time', () => {
    expect(fasterToRecover(presetOf(NO_FAULT), {})).toBeUndefined();
    for (const preset of ['F3', 'F4'])
      expect(fasterToRecover(preset, faultResults(preset, 'en'))).toBe('same');
  });

  it('about seven years in ten have no outage', () => {
    const { rates } = requestOf(yearsCodec('years').opening, 1);
    expect(outageFreeYearsAnswer(undefined)).toBeUndefined();
    expect(outageFreeYearsAnswer(summarise([...simulateYears('dual-node', rates, 50, 1)].flat()))).toBe(
      'most',
    );
  });
});

describe('a block diagram with failed blocks', () => {
  it('fails with any block of a series', () => {
    expect(isWorking(diagrams.chain, [])).toBe(true);
    for (const { id } of diagrams.chain.members) expect(isWorking(diagrams.chain, [id])).toBe(false);
  });

  it('fails with the second block of a two-of-three group, or with the whole group', () => {
    const [group] = diagrams.quorum.members;
    const [first, second] = group.members;
    expect(isWorking(diagrams.quorum, [first.id])).toBe(true);
    expect(isWorking(diagrams.quorum, [first.id, second.id])).toBe(false);
    expect(isWorking(diagrams.quorum, [group.id])).toBe(false);
  });
});
