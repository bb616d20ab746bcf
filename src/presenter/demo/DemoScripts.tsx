/** Adds a written script of its steps after each demo slide in the print view. */
import type { ComponentChildren } from 'preact';
import { createPortal } from 'preact/compat';
import type { Lang } from '../../i18n/language.ts';
import { planOnPage } from '../../widgets/activities/demo/page-plan.ts';
import { DEMO_SLIDE, recordedDemos } from '../custom/demo-plan.ts';
import type { SlideInfo } from '../slides.ts';
import styles from './demo-script.css?inline';
import { liveScript, recordedScript, type ScriptStep } from './script.ts';
import { demoStepTexts } from './texts.ts';
import { useLiveSteps } from './useLiveSteps.ts';

function Step({ lang, step }: { readonly lang: Lang; readonly step: ScriptStep }) {
  const text = demoStepTexts(lang);
  return (
    <li>
      <h4>{step.title}</h4>
      {step.caption ? <p>{step.caption}</p> : null}
      <div class="demo-script-actions">
        {step.actions.map(({ host, text: line }, index) =>
          host ? <code key={index} translate={false}>{`${host}# ${line}`}</code> : <i key={index}>{line}</i>,
        )}
      </div>
      {step.highlight ? (
        <p>
          <b>{text('highlight')}:</b> <samp>{step.highlight}</samp>
        </p>
      ) : null}
      {step.result ? (
        <p>
          <b>{text('result')}:</b> {step.result}
        </p>
      ) : null}
      {step.notes ? <p class="demo-script-notes">{step.notes}</p> : null}
    </li>
  );
}

interface Props {
  readonly lang: Lang;
  readonly slides: readonly SlideInfo[];
  /** Content that is rendered only once the scripts have loaded. */
  readonly children: ComponentChildren;
}

export function DemoScripts({ lang, slides, children }: Props) {
  const hasLiveDemo = slides.some(({ id }) => id === DEMO_SLIDE);
  const live = useLiveSteps(lang, hasLiveDemo);
  if (hasLiveDemo && !live) return null;
  const scriptOf = (id: string) => {
    if (id === DEMO_SLIDE) return live && liveScript(live, planOnPage() ?? {}, lang);
    const recorded = recordedDemos.value.find((demo) => demo.id === id);
    return recorded && recordedScript(recorded.steps, lang);
  };
  const scripts = slides.map(({ id, title }) => {
    const [script, slide] = [scriptOf(id), document.getElementById(id)];
    if (!script || !slide) return null;
    return createPortal(
      <section class="demo-script not-content">
        <h3>{demoStepTexts(lang)('script', { title })}</h3>
        <ol>
          {script.map((step, index) => (
            <Step key={index} lang={lang} step={step} />
          ))}
        </ol>
      </section>,
      slide,
    );
  });
  return (
    <>
      {children}
      <style>{styles}</style>
      {scripts}
    </>
  );
}
