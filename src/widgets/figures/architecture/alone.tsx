/** One architecture by itself, before and after PMX1 fails, with the downtime to plan for. */
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import { durationText, type Figure, type Frame, type FrameInput, momentAt } from '../authoring.ts';
import { ArchitectureRow, ColumnHeadings, REOPENING } from './ArchitectureRow.tsx';
import { heightOf, rowOf } from './comparison.tsx';
import { type Outcome, REPAIR_S } from './outcomes.ts';
import { architectureTexts } from './texts.ts';

function frame(outcome: Outcome, input: FrameInput): Frame {
  const { lang, layout, actions } = input;
  const text = architectureTexts(lang);
  const state = actions.length > 0 ? 'failed' : 'running';
  const downtime =
    outcome.host === 0
      ? durationText(REPAIR_S)
      : text('about', { time: durationText(PLANNED_FAILOVER_MINUTES * 60) });
  // Just before the repair, the clusters have reopened and the single node has not.
  const progress =
    state === 'failed' ? { age: REOPENING.repair - 1, seconds: REPAIR_S, downtime } : { age: -1, seconds: 0 };
  return {
    picture: (
      <>
        {layout === 'narrow' && <ColumnHeadings />}
        <ArchitectureRow input={input} row={rowOf(layout, 0)} outcome={outcome} {...progress} />
      </>
    ),
    result: text(`${outcome.architecture}.${state}.result`, { downtime }),
    detail: text(`${outcome.architecture}.${state}.detail`),
  };
}

export const aloneFigure = (outcome: Outcome): Figure => ({
  texts: (lang) => {
    const text = architectureTexts(lang);
    return { title: text(`${outcome.architecture}.title`), description: text('alone.description') };
  },
  heights: { wide: heightOf('wide', 1), narrow: heightOf('narrow', 1) },
  frame: (input) => frame(outcome, input),
  stills: [momentAt(0), momentAt(0, { fail: 0 })],
});
