/** Renders the tool "Plan a cluster", which recommends an architecture and hardware for a workload, RTO and RPO. */
import type { JSX } from 'preact';
import { excessOf, planCluster } from '#course/models/cluster-planner/plan.ts';
import type { Architecture } from '#course/three-architectures/architectures.ts';
import {
  Button,
  type Lang,
  LinkedFrame,
  Presets,
  pagePath,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { Assumptions } from './Assumptions.tsx';
import { Comparison } from './Comparison.tsx';
import { PriceField } from './Fields.tsx';
import { PartsAndGaps, PrintedFoot, PrintedHead } from './Proposal.tsx';
import './planner.css';
import { Sentences } from './Sentences.tsx';
import { EXAMPLES, PRESETS, type Preset, plannerCodec, type Settings, toolPath } from './settings.ts';
import { plannerTexts } from './texts.ts';
import { answerOf, tooLargeAnswer } from './verdict.ts';

interface Props {
  /** Makes it the compact planner of a lesson or slide, with these examples. */
  readonly preset?: Preset;
  /** For each architecture, the URL fragment that opens the simulator at a power cut of its first server. */
  readonly plugRuns?: Readonly<Record<Architecture, string>>;
}

/** Tells which values from a link to the former architecture chooser the planner ignores. */
function chooserNotice(lang: Lang, { unused }: Settings): string | undefined {
  const text = plannerTexts(lang);
  const skill = (['skill.basic', 'skill.cluster', 'skill.ceph'] as const)[Number(unused?.skill)];
  return (
    unused && text('chooserLink', { servers: unused.servers, skill: skill ? text(skill) : unused.skill })
  );
}

function ClusterPlanner({ preset, plugRuns }: Props): JSX.Element {
  const lang = useLang();
  const text = plannerTexts(lang);
  const linked = useLinkedSettings(plannerCodec(preset));
  const { settings } = linked;
  const excess = excessOf(settings);
  const plan = excess.length === 0 ? planCluster(settings) : undefined;
  const { headline, reason } = plan ? answerOf(lang, plan) : tooLargeAnswer(lang, settings, excess);
  const best = plan?.recommended;
  const isTool = preset === undefined;
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      isCompact
      stageClass={isTool ? 'plan plan-proposal prints-alone' : 'plan'}
      summary={`${headline} ${reason}`}
      notice={chooserNotice(lang, settings)}
      presets={
        preset && (
          <Presets
            linked={linked}
            presets={EXAMPLES}
            names={PRESETS[preset]}
            label={(name) => text(`example.${name}`)}
          />
        )
      }
      actions={preset && <a href={toolPath(lang, settings)}>{text('openTool')}</a>}
    >
      {isTool && plan && <PrintedHead linked={linked} plan={plan} />}
      <div key={linked.round} class="plan-form">
        <Sentences linked={linked} />
        <Assumptions linked={linked} />
      </div>
      <div class="plan-answer">
        <p>
          <b>{headline}</b> {reason}
        </p>
        {plugRuns && best && (
          <a href={pagePath(lang, 'sandbox') + plugRuns[best.architecture]}>{text('plug')}</a>
        )}
        {isTool && plan && (
          <Button isPrimary onClick={() => print()}>
            {text('print')}
          </Button>
        )}
      </div>
      {plan && <Comparison key={`options-${linked.round}`} linked={linked} plan={plan} isCompact={!isTool} />}
      {isTool && plan && (
        <>
          <div key={linked.round} class="plan-cost">
            <PriceField linked={linked} name="hourlyCost" label={text('hourlyCost')} />
          </div>
          <PartsAndGaps linked={linked} plan={plan} />
          <PrintedFoot linked={linked} />
        </>
      )}
    </LinkedFrame>
  );
}

export default withErrorBoundary(ClusterPlanner);
