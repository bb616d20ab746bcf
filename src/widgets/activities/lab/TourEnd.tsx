/** The end of a guided lab: the downtime and data loss caused by the learner's power cut, and what comes next. */
import de from '#content/i18n/tour-end.de.json' with { type: 'json' };
import en from '#content/i18n/tour-end.en.json' with { type: 'json' };
import { measurePowerCut } from '#course/exercise/facts/power-cut.ts';
import { spanText } from '#i18n/duration.ts';
import { textsFor } from '#i18n/texts.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { TaskPaneProps } from './task-pane-props.ts';
import './tour-end.css';

const FIGURES = ['downtimeMs', 'lostMs'] as const;

export function TourEnd({ scene, controller }: TaskPaneProps) {
  const lang = useLang();
  const text = textsFor(lang, { de, en });
  const cut = scene.world && measurePowerCut(scene.world);
  if (!cut) return null;
  return (
    <>
      <dl class="tour-end">
        {FIGURES.map((figure) => (
          <div key={figure} class="guide-box">
            <dt>{text(figure)}</dt>
            <dd class="tour-figure">{spanText(cut[figure], lang)}</dd>
            <dd>{text(`${figure}.why`)}</dd>
          </div>
        ))}
      </dl>
      {controller.lab.id === 'first-hour' ? (
        <p>
          {text('next')} <a href={pagePath(lang, 'how-to/build-cluster')}>{text('build')}</a>
        </p>
      ) : null}
    </>
  );
}
