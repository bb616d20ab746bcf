/** What the calculator computes for the three architectures, beside the class that the talk gives each. */
import type { SlideClass } from '#availability/classes.ts';
import { calculate } from '#course/models/calculator/model.ts';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import { durationText, type Lang } from '../../../authoring.ts';
import { rulerTexts } from '../nines-ruler/texts.ts';
import { ARCHITECTURE_EXAMPLES, type ArchitectureExample } from './comparison.ts';
import { calculatorPresets } from './settings.ts';
import { calculatorTexts } from './texts.ts';

/** The classes on slide 7 of the talk. */
const TALK_CLASSES: Readonly<Record<ArchitectureExample, SlideClass['id']>> = {
  server: 'simple',
  'dual-node': 'cluster',
  ceph: 'high',
};

export const ARCHITECTURE_RESULTS = ARCHITECTURE_EXAMPLES.flatMap((example) => {
  const view = calculate(calculatorPresets[example]);
  return view.kind === 'result' && view.slideClass
    ? { example, annualHours: view.annualHours, reached: view.slideClass.id, inTalk: TALK_CLASSES[example] }
    : [];
});

/** Says where the computed classes differ from the talk's, and why. A test checks that the reasons fit. */
export function talkText(lang: Lang): string {
  const [server, dual, ceph] = ARCHITECTURE_RESULTS.map(({ reached, inTalk }) => ({
    reached: rulerTexts(lang)(`class.${reached}`),
    inTalk: rulerTexts(lang)(`class.${inTalk}`),
  }));
  return calculatorTexts(lang)('talk', {
    talkServer: server?.inTalk ?? '',
    talkDual: dual?.inTalk ?? '',
    talkCeph: ceph?.inTalk ?? '',
    server: server?.reached ?? '',
    ceph: ceph?.reached ?? '',
    failover: durationText(PLANNED_FAILOVER_MINUTES * 60),
  });
}
