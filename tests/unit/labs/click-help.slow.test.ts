/** Every cluster lab can be finished with “Show me where” and “Do it for me”, on the guide's own clock. */
import { describe, expect, it } from 'vitest';
import { clusterLabs } from './all-labs.ts';
import { openClickLab } from './click-learner.ts';

const SHOW = ['Show me where', (learner) => learner.follow(), 'hints', 'click'] as const;

/** The labs take turns. `click-paths` clicks the solution of each, and `typed-run` types it. */
const DO = [
  ['Do it for me', (learner) => learner.doIt(false), 'solutions', 'click'],
  ['Do it for me, typed', (learner) => learner.doIt(false), 'solutions', 'type'],
] as const;

describe.each(clusterLabs.map((lab, at) => [lab.id, lab, DO[at % DO.length]] as const))(
  '%s',
  (_, lab, doIt) => {
    it.each([SHOW, doIt])(
      'is finished with “%s”, which leaves the questions open',
      async (_, take, kind, mode) => {
        const learner = await openClickLab(lab, { mode });
        for (const [index, step] of lab.steps.entries()) {
          if (step.prediction) learner.controller.predict('');
          take(learner);
          // The next step may ask its questions at once.
          if (step.questions.length > 0) {
            expect(learner.view().questions, `${step.id}: ${learner.sentence()}`).toHaveLength(
              step.questions.length,
            );
            learner.answer();
          }
          expect(learner.view().stepIndex, `${step.id}: ${learner.sentence()}`).toBe(index + 1);
        }
        expect(learner.help()).toEqual(lab.steps.map(() => kind));
      },
    );
  },
);
