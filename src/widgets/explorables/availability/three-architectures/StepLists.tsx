/** A collapsible list of events for each architecture. */
import { architectures } from '#course/three-architectures/architectures.ts';
import { useLang } from '../../../authoring.ts';
import { Steps } from '../../../workbench/timeline/Steps.tsx';
import { comparisonTexts } from './texts.ts';
import type { ShownResults } from './useComparison.ts';

export function StepLists({ results }: { readonly results: ShownResults }) {
  const text = comparisonTexts(useLang());
  return (
    <>
      {architectures.map((each) => {
        const steps = results[each]?.steps ?? [];
        if (steps.length === 0) return null;
        return (
          <details key={each} class="arena-steps">
            <summary>{text('steps', { architecture: text(`architecture.${each}`) })}</summary>
            <Steps steps={steps} startMs={0} />
          </details>
        );
      })}
    </>
  );
}
