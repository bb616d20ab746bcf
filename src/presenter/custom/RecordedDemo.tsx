/** A recorded demo in the same player as the course's live demo. */
import { useMemo } from 'preact/hooks';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { planOfRecording, playableSteps } from '#course/demo/recording.ts';
import Demo from '#widgets/activities/demo/Demo.tsx';
import { useLang } from '#widgets/ui/frame/lang.ts';
import type { SlideOf } from './deck.ts';

export function RecordedDemo({ slide }: { readonly slide: SlideOf<'demo'> }) {
  const lang = useLang();
  const { id, start, hosts, steps } = slide;
  const recorded = useMemo(() => playableSteps(steps), [steps]);
  // After an edit the name changes, so a window does not restore its position in the old steps.
  const name = useMemo(() => `${id}-${fingerprintOf({ start, steps })}`, [slide]);
  return (
    <Demo
      lang={lang}
      recorded={recorded}
      hosts={hosts}
      outline={recorded}
      scene={name}
      scenario={start}
      from={0}
      plan={planOfRecording(steps)}
      layout="slide"
    />
  );
}
