/** Decides whether work that continues from a link may take the place of the learner's own saved work on that page. */
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { decodeRun } from '#course/run/saved-run.ts';
import { partInAddress } from '../../ui/frame/address.ts';
import { savedFields } from '../../ui/frame/saved-part.ts';
import { isLearnerInput } from './inputs.ts';
import { RUN_FIELD } from './linked-run.ts';
import type { ClusterScene } from './page-scenes.ts';

/** The decision for the link that each scene has open. It is false while the learner has not answered. */
const decisions = new WeakMap<ClusterScene, { readonly link: string; isAllowed: boolean }>();

const inputsOf = (entries: readonly { readonly input: { readonly kind: string } }[]): readonly string[] =>
  entries.filter(({ input }) => isLearnerInput(input)).map(({ input }) => fingerprintOf(input));

/** Whether the scene's run begins with all inputs of the saved one, as it does after a link to the learner's own work. */
function continuesSaved(scene: ClusterScene, saved: string): boolean {
  const read = decodeRun(saved);
  const current = inputsOf(scene.run?.entries ?? []);
  return read.ok && inputsOf(read.run.entries).every((input, index) => input === current[index]);
}

/** Asks once for each link if saved work would be lost. `onAgreed` is called when the learner agrees later. */
export function mayReplaceOwnAttempt(scene: ClusterScene, name: string, onAgreed: () => void): boolean {
  const part = partInAddress(name);
  if (part.kind === 'absent') return true;
  const link = JSON.stringify(part);
  const known = decisions.get(scene);
  if (known?.link === link) return known.isAllowed;
  const saved = savedFields(name)?.[RUN_FIELD];
  const answer = saved === undefined || continuesSaved(scene, saved) ? undefined : scene.guard.ask?.('saved');
  const decision = { link, isAllowed: answer === undefined };
  decisions.set(scene, decision);
  void answer?.then((isAgreed) => {
    decision.isAllowed = isAgreed;
    if (isAgreed) onAgreed();
  });
  return decision.isAllowed;
}
